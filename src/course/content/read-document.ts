import { parseDocument, type Document } from './markdown.ts';
import { readText } from './material.ts';

export function readDocument(root: string, where: string): Document {
  return parseDocument(where, readText(root, where));
}
