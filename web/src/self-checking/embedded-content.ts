/**
 * Reads the content that the build and src/document/self_checking_evidence_page.c have embedded in the
 * self-checking HTML file.
 */
import { Verifier } from 'verify-core'
import type { DroppedFile } from '../open/verify/dropped_files'
import { EVIDENCE, fromBase64, extractFilesWithPrefix } from '../open/verify/embedded_archive'

const POLICY = 'policy.txt'
const NAMES = 'names.json'

const decodeEmbeddedElement = (id: string) => fromBase64(document.getElementById(id)!.textContent)

let zip: Blob | undefined
export const getEmbeddedZip = (): Blob =>
  (zip ??= new Blob([decodeEmbeddedElement('archive')], { type: 'application/zip' }))

export const isServed = false
export const createVerifier = async (): Promise<Verifier> =>
  Verifier.load(decodeEmbeddedElement('verifier'))
export const readEmbeddedEvidence = (): Promise<DroppedFile[]> =>
  extractFilesWithPrefix(getEmbeddedZip(), EVIDENCE)
export const readEmbeddedCourtDocuments = (): Promise<DroppedFile[]> =>
  extractFilesWithPrefix(getEmbeddedZip(), '文书/')
export const readTrustPolicy = async (): Promise<ArrayBuffer | undefined> =>
  (await extractFilesWithPrefix(getEmbeddedZip(), POLICY))[0]?.file.arrayBuffer()
export const readChainMemberNames = async (): Promise<Map<string, string>> => {
  const content = await (
    await extractFilesWithPrefix(getEmbeddedZip(), NAMES)
  )[0]?.file.arrayBuffer()
  const text = content ? new TextDecoder().decode(content) : '{}'
  return new Map(Object.entries(JSON.parse(text) as Record<string, string>))
}
