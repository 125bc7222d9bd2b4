/**
 * Loads what a verification result depends on: the verifier, the trust policy with the courts'
 * keys, and the hash of this page.
 */
import type { Verifier } from 'verify-core'
import { ref, shallowRef } from 'vue'
import { createVerifier, isServed, readTrustPolicy } from './verifier_source'

export interface TrustPolicy {
  bytes: Uint8Array
  /** SHA-256 of the file. */
  digest: string
  /** The user supplied this policy instead of the server's. */
  isUserSupplied: boolean
}

let loading: Promise<Verifier> | undefined
export const loadVerifier = (): Promise<Verifier> =>
  (loading ??= createVerifier().catch((e) => {
    loading = undefined
    throw e
  }))

const computeSha256 = async (bytes: Uint8Array) => (await (await loadVerifier()).hash(bytes)).sha256

export const policy = shallowRef<TrustPolicy>()
const setTrustPolicy = async (bytes: Uint8Array, isUserSupplied: boolean) => {
  policy.value = { bytes, digest: await computeSha256(bytes), isUserSupplied }
}

export const loadPolicyFromFile = async (file: File): Promise<void> =>
  setTrustPolicy(new Uint8Array(await file.arrayBuffer()), true)

/** Loads the server's trust policy. Offline, the service worker supplies its cached copy. */
export const loadPolicyFromServer = async (): Promise<void> => {
  const data = await readTrustPolicy()
  if (data) await setTrustPolicy(new Uint8Array(data), false)
}

/** SHA-256 of the service worker's script, which lists the digest of every file of this page. */
export const pageDigest = ref('')
export const loadPageDigest = async (): Promise<void> => {
  if (!isServed) return
  const answer = await fetch('/open-worker.js')
  if (answer.ok) pageDigest.value = await computeSha256(new Uint8Array(await answer.arrayBuffer()))
}
