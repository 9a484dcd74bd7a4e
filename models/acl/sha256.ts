import { sha256 as digestOf } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** SHA-256 of a text as hexadecimal digits: an ACL may have the digest of a password in place of the password. */
export const sha256 = (text: string): string => bytesToHex(digestOf(utf8ToBytes(text)));
