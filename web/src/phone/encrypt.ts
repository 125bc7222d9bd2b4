/**
 * Encrypts a customer's file for the court, in the format of src/app/people/sm2_encrypted_file.h. The
 * library needs BigInt, so pages import this module only when they use it.
 */
import { sm2, sm4 } from 'sm-crypto-v2'

const POINT_BYTES = 65
const HASH_BEFORE_CIPHER = 1

/**
 * Encrypts a file so that only the court can open it. `courtPublicKey` has the form name+ID+Base64,
 * where the Base64 data ends with the SM2 public key point.
 */
export const encryptForCourt = (content: Uint8Array, courtPublicKey: string): Blob => {
  const [, id, ...base64] = courtPublicKey.split('+')
  const point = Array.from(atob(base64.join('+')).slice(-POINT_BYTES), (c) => c.charCodeAt(0))
  const key = crypto.getRandomValues(new Uint8Array(16))
  const box = sm2.doEncrypt(key, sm2.arrayToHex(point), HASH_BEFORE_CIPHER, { asn1: true })
  const head = new TextEncoder().encode(
    `guzheng/sealed/v1\n${id}\n${btoa(String.fromCharCode(...sm2.hexToArray(box)))}\n`,
  )
  const { output, tag } = sm4.encrypt(content, key, {
    mode: 'gcm',
    iv: new Uint8Array(12),
    associatedData: head,
    output: 'array',
    outputTag: true,
  })
  return new Blob([head, output, tag] as BlobPart[])
}
