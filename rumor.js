#!/usr/bin/env node
// The one door: `node rumor play 4`, and every npm script. It is the first file to run, on whatever
// Node there is, so it is written in old JavaScript and imports nothing before it knows which one.
var OLDEST_NODE = 26;

if (parseInt(process.versions.node, 10) >= OLDEST_NODE) {
  import('node:fs').then(function (fs) {
    if (fs.existsSync(new URL('src', import.meta.url))) return import('./src/cli/enter.js');
    var advice = 'unpack or download the whole workshop again. For a course, run npm pack in the folder that publish wrote.';
    console.error('The src folder is missing: ' + advice);
    process.exit(2);
  }).then(function (door) {
    return door.enter(process.argv.slice(2));
  }).catch(function (error) {
    if (error.code === 'ERR_MODULE_NOT_FOUND') {
      console.error(error.message + ': unpack or download the whole workshop again.');
    } else if (error instanceof SyntaxError && error.message.indexOf("'<<'") >= 0) {
      console.error('A file in src has a merge conflict. Run git status to find it, then keep one side and delete the markers.');
    } else throw error;
    process.exitCode = 2;
  });
} else {
  console.error(
    'Rumor Has It needs Node ' + OLDEST_NODE + ' or newer, but found ' + process.versions.node +
      ': install the LTS version from https://nodejs.org, then open a new terminal.'
  );
  process.exitCode = 1;
}
