// Encodes a link as a URL fragment, and decodes it. The fragment names its format's version; old versions stay readable.

import type { LinkContent } from '../model/link_content';
import * as v1 from './link_v1';
import { pack, type Unpacked, unpack } from './packed';

/** What is wrong with a link; `field` is the part of it that cannot be read. */
export type LinkWrong =
  | { kind: 'newer'; version: number }
  | { kind: 'too-long' }
  | { kind: 'damaged' }
  | { kind: 'unreadable'; field: string };

export type LinkRead = { linked: LinkContent } | { wrong: LinkWrong };

const NEWEST_VERSION = 1;

export async function writeLink(linked: LinkContent): Promise<string> {
  return `#v${NEWEST_VERSION}.${await pack(v1.write(linked))}`;
}

export async function readLink(fragment: string): Promise<LinkRead> {
  const [, version, packed] = fragment.match(/^\s*#?v(\d{1,6})\.(.*)$/is) ?? [];
  if (version === undefined || packed === undefined) return { wrong: { kind: 'damaged' } };
  if (Number(version) > NEWEST_VERSION) return { wrong: { kind: 'newer', version: Number(version) } };
  if (Number(version) < 1) return { wrong: { kind: 'damaged' } };
  const unpacked = await unpackPasted(packed);
  if ('wrong' in unpacked) return { wrong: { kind: unpacked.wrong } };
  const read = v1.read(unpacked.text);
  return 'linked' in read ? read : { wrong: { kind: 'unreadable', field: read.wrong } };
}

/**
 * Mail and chat programs break links into lines and append punctuation or tracking parameters. So a character outside base64url
 * either ends the link or was put into it. The checksum tells which reading is right.
 */
async function unpackPasted(pasted: string): Promise<Unpacked> {
  const pieces = pasted.replace(/[&?#].*/s, '').split(/%[0-9a-f]{2}|[^\w-]/i);
  const [firstPiece = ''] = pieces;
  const allPieces = pieces.join('');
  const unpacked = await unpack(allPieces);
  return 'wrong' in unpacked && firstPiece !== allPieces ? unpack(firstPiece) : unpacked;
}
