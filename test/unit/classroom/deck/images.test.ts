import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, vi } from 'vitest';
import { withImages } from '../../../../src/classroom/deck/images.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test('the images of a section go into the deck', () => {
  const root = temporaryFolder();
  const warn = vi.fn();
  for (const name of ['slides/a.svg', 'slides/content/b c.JPG']) replaceFile(join(root, name), 'abc');
  expect(withImages(root, '![](a.svg) <img src="b%20c.JPG"> ![](gone.png) a.svg ', warn)).toBe(
    '![](data:image/svg+xml;base64,YWJj) <img src="data:image/jpeg;base64,YWJj"> ![](gone.png) a.svg ',
  );
  expect(warn.mock.calls).toEqual([[expect.stringContaining('gone.png was omitted')]]);
  withImages(root, '![](B%20c.png)', warn);
  expect(warn).toHaveBeenLastCalledWith(expect.stringContaining('is named b c.JPG'));
  withImages(root, '<video src="demo.mp4">', warn);
  expect(warn).toHaveBeenLastCalledWith(expect.stringContaining('demo.mp4 was omitted'));
});

test.each(['![](<@>)', '[a](b) ![](@ "title")', '[logo]: @', '<img src="@">'])('so does a screenshot in %s', (form) => {
  const root = temporaryFolder();
  replaceFile(join(root, "slides/content/img/Jörg's (3).png"), 'abc');
  for (const path of ["img\\Jörg's (3).png", 'img/J%C3%B6rg%27s%20(3).png']) {
    expect(withImages(root, form.replace('@', path), vi.fn())).toBe(form.replace('@', 'data:image/png;base64,YWJj'));
  }
});

test.each([
  '<!-- .slide: data-background-image="@" -->',
  '<div style="background: url(@)">',
  `<div style="background: url('@')">`,
  '<img src = "@">',
  '![]( @ )',
])('so does an image in %s, however its path is written', (form) => {
  const root = temporaryFolder();
  const file = join(root, 'slides/content/b.png');
  replaceFile(file, 'abc');
  for (const path of ['b.png', 'b.png?raw=true', '/slides/content/b.png', file, pathToFileURL(file).href]) {
    expect(withImages(root, form.replace('@', path), vi.fn())).toBe(form.replace('@', 'data:image/png;base64,YWJj'));
  }
});

test('an image in a block of code, or in backticks, stays text', () => {
  const [root, warn] = [temporaryFolder(), vi.fn()];
  replaceFile(join(root, 'slides/a.svg'), 'abc');
  const example =
    '```html\n<img src="a.svg"> <img src="gone.png">\n```\n`![](a.svg)` ``![](gone.png)`` <code>url(a.svg)</code> ';
  expect(withImages(root, `${example}![](a.svg)`, warn)).toBe(`${example}![](data:image/svg+xml;base64,YWJj)`);
  expect(warn).not.toHaveBeenCalled();
});

test('an image on the web is named, since it needs network access; a link is not', () => {
  const [section, warn] = ['![](http://localhost/a.png)\n[paper]: http://localhost/a.pdf', vi.fn()];
  expect(withImages(temporaryFolder(), section, warn)).toBe(section);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('a.png needs network access')]]);
});
