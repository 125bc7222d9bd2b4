import { Verifier } from 'verify-core'
import { open } from '../client'

/** Where the served page gets what it verifies with. A self-checking file has its own version of
 * this module (tools/self-checking.ts). */

export const isServed: boolean = true
export const createVerifier = (): Promise<Verifier> => Verifier.load()

export const readPolicy = async (): Promise<ArrayBuffer | undefined> =>
  (await open.GET('/open/api/policy', { parseAs: 'arrayBuffer' })).data as ArrayBuffer | undefined
