import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, vi } from 'vitest';
import { inlineImages } from '../../deck/images.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

test('inlines the images of a section, and warns about missing ones', () => {
  const root = temporaryFolder();
  const warn = vi.fn();
  for (const name of ['slides/a.svg', 'slides/content/b c.JPG']) replaceFile(join(root, name), 'abc');
  expect(inlineImages(root, '![](a.svg) <img src="b%20c.JPG"> ![](gone.png) a.svg ', warn)).toBe(
    '![](data:image/svg+xml;base64,YWJj) <img src="data:image/jpeg;base64,YWJj"> ![](gone.png) a.svg ',
  );
  expect(warn.mock.calls).toEqual([[expect.stringContaining('gone.png was omitted')]]);
  inlineImages(root, '![](B%20c.png)', warn);
  expect(warn).toHaveBeenLastCalledWith(expect.stringContaining('is named b c.JPG'));
  inlineImages(root, '<video src="demo.mp4">', warn);
  expect(warn).toHaveBeenLastCalledWith(expect.stringContaining('demo.mp4 was omitted'));
});

test.each(['![](<@>)', '[a](b) ![](@ "title")', '[logo]: @', '<img src="@">'])(
  'inlines a file with special characters in its name: %s',
  (form) => {
    const root = temporaryFolder();
    replaceFile(join(root, "slides/content/img/Jörg's (3).png"), 'abc');
    for (const path of ["img\\Jörg's (3).png", 'img/J%C3%B6rg%27s%20(3).png']) {
      expect(inlineImages(root, form.replace('@', path), vi.fn())).toBe(
        form.replace('@', 'data:image/png;base64,YWJj'),
      );
    }
  },
);

test.each([
  '<!-- .slide: data-background-image="@" -->',
  '<div style="background: url(@)">',
  `<div style="background: url('@')">`,
  '<img src = "@">',
  '![]( @ )',
])('inlines an image in %s for every form of path', (form) => {
  const root = temporaryFolder();
  const file = join(root, 'slides/content/b.png');
  replaceFile(file, 'abc');
  for (const path of ['b.png', 'b.png?raw=true', '/slides/content/b.png', file, pathToFileURL(file).href]) {
    expect(inlineImages(root, form.replace('@', path), vi.fn())).toBe(form.replace('@', 'data:image/png;base64,YWJj'));
  }
});

test('leaves images in code blocks and inline code alone', () => {
  const [root, warn] = [temporaryFolder(), vi.fn()];
  replaceFile(join(root, 'slides/a.svg'), 'abc');
  const example =
    '```html\n<img src="a.svg"> <img src="gone.png">\n```\n`![](a.svg)` ``![](gone.png)`` <code>url(a.svg)</code> ';
  expect(inlineImages(root, `${example}![](a.svg)`, warn)).toBe(`${example}![](data:image/svg+xml;base64,YWJj)`);
  expect(warn).not.toHaveBeenCalled();
});

test('warns that a remote image needs network access, but ignores links', () => {
  const [section, warn] = ['![](http://localhost/a.png)\n[paper]: http://localhost/a.pdf', vi.fn()];
  expect(inlineImages(temporaryFolder(), section, warn)).toBe(section);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('a.png needs network access')]]);
});
