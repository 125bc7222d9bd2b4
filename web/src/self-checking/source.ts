import { Verifier } from 'verify-core'
import type { Dropped } from '../open/verify/dropped'
import { EVIDENCE, fromBase64, unpack } from '../open/verify/embedded'

/** Reads what src/document/self_checking_html_page.c and the build have embedded in this file. */

const POLICY = 'policy.txt'
const NAMES = 'names.json'

const embedded = (id: string) => fromBase64(document.getElementById(id)!.textContent)

let zip: Blob | undefined
export const archive = (): Blob =>
  (zip ??= new Blob([embedded('archive')], { type: 'application/zip' }))

export const isServed = false
export const createVerifier = async (): Promise<Verifier> => Verifier.load(embedded('verifier'))
export const readEvidence = (): Promise<Dropped[]> => unpack(archive(), EVIDENCE)
export const readPapers = (): Promise<Dropped[]> => unpack(archive(), '文书/')
export const readPolicy = async (): Promise<ArrayBuffer | undefined> =>
  (await unpack(archive(), POLICY))[0]?.file.arrayBuffer()
export const readNames = async (): Promise<Map<string, string>> => {
  const content = await (await unpack(archive(), NAMES))[0]?.file.arrayBuffer()
  const text = content ? new TextDecoder().decode(content) : '{}'
  return new Map(Object.entries(JSON.parse(text) as Record<string, string>))
}
