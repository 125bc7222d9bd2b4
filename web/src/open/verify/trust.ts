import type { Verifier } from 'verify-core'
import { ref, shallowRef } from 'vue'
import { createVerifier, isServed, readPolicy } from './source'

/** What a result rests on: the verifier, the keys of the courts, and this page itself. */

export interface Policy {
  bytes: Uint8Array
  /** SHA-256 of the file. */
  digest: string
  /** The visitor brought it. */
  isOwn: boolean
}

let loading: Promise<Verifier> | undefined
export const loadVerifier = (): Promise<Verifier> =>
  (loading ??= createVerifier().catch((e) => {
    loading = undefined
    throw e
  }))

const digestOf = async (bytes: Uint8Array) => (await (await loadVerifier()).hash(bytes)).sha256

export const policy = shallowRef<Policy>()
const set = async (bytes: Uint8Array, isOwn: boolean) => {
  policy.value = { bytes, digest: await digestOf(bytes), isOwn }
}

export const takeOwnPolicy = async (file: File): Promise<void> =>
  set(new Uint8Array(await file.arrayBuffer()), true)

/** The one of whoever serves the page; from the worker where there is no network. */
export const takeServedPolicy = async (): Promise<void> => {
  const data = await readPolicy()
  if (data) await set(new Uint8Array(data), false)
}

/** SHA-256 of the worker's script, which names the digest of every file of this page. */
export const pageDigest = ref('')
export const takePageDigest = async (): Promise<void> => {
  if (!isServed) return
  const answer = await fetch('/open-worker.js')
  if (answer.ok) pageDigest.value = await digestOf(new Uint8Array(await answer.arrayBuffer()))
}
