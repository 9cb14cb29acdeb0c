/** What whoever unpacks the kit reads first. */
export const KIT_README = `Rumor Has It: the offline kit
=============================

This kit contains everything you need for the workshop except Node itself
(24, 22.12+ or 20.19+, https://nodejs.org). It works on Linux, macOS and
Windows, on x64 and arm64, without network access.

Copy this folder to your machine, open a terminal in it, and run:

    cd rumor-has-it
    npm ci --offline --cache ../cache

If PowerShell blocks npm, use npm.cmd instead. Then run:

    node rumor doctor     check your setup
    npm start             start the workshop

The manual is in rumor-has-it/docs.
`;
