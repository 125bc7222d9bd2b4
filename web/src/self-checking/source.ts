import { Verifier } from 'verify-core'
import type { Dropped } from '../open/verify/dropped'
import { EVIDENCE, fromBase64, unpack } from '../open/verify/embedded'

/** Reads what src/document/self_checking.c and the build have embedded in this file. */

const POLICY = 'policy.txt'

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
