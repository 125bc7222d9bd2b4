import { Verifier } from 'verify-core'
import type { Dropped } from '../open/verify/dropped'
import { Unpacking, listMembers } from '../open/verify/zip'

/** Reads what src/document/self_checking.c and the build have embedded in this file. */

const POLICY = 'policy.txt'
const EVIDENCE = '证据/'

const embedded = (id: string): Uint8Array<ArrayBuffer> => {
  const text = atob(document.getElementById(id)!.textContent)
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return bytes
}

let zip: Blob | undefined
export const archive = (): Blob =>
  (zip ??= new Blob([embedded('archive')], { type: 'application/zip' }))

const unpack = async (prefix: string): Promise<Dropped[]> => {
  const unpacking = new Unpacking(archive())
  const files: Dropped[] = []
  for (const member of await listMembers(archive()))
    if (member.name.startsWith(prefix)) {
      const content = await unpacking.whole(member, member.packed)
      const file = new File([content], member.name.split('/').pop()!)
      files.push({ path: member.name.slice(prefix.length), file })
    }
  return files
}

export const isServed = false
export const createVerifier = async (): Promise<Verifier> => Verifier.load(embedded('verifier'))
export const readEvidence = (): Promise<Dropped[]> => unpack(EVIDENCE)
export const readPolicy = async (): Promise<ArrayBuffer | undefined> =>
  (await unpack(POLICY))[0]?.file.arrayBuffer()
