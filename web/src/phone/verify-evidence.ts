import { Verifier, type Report } from 'verify-core'
import { waitIfServerBusy } from '../common/client'
import { askToSignIn } from '../common/session'

/** An item of evidence, downloaded with all that is needed to verify it without the network. */
export interface VerifiableEvidence {
  original: Blob
  /**
   * SHA-256 of the trust policy. The user can compare it with the hash on the public pages of the
   * bank and the courts.
   */
  policyDigest: string
  verify: () => Promise<Report>
}

export const CANNOT_CHECK = '这部手机的浏览器不能核对。请换一部手机，或者请法院核对。'
const OFFLINE = '无法连接银行。请检查手机网络，再试一次。'

export const fetchFile = async (path: string): Promise<Blob> => {
  for (let waits = 0; ;) {
    const answer = await fetch(path).catch(() => {
      throw new Error(OFFLINE)
    })
    if (answer.ok) return answer.blob()
    if (answer.status === 429 && (await waitIfServerBusy(answer, waits++))) continue
    if (answer.status !== 401) throw new Error((await answer.json()).detail)
    await askToSignIn()
  }
}

export const loadVerifier = (): Promise<Verifier> =>
  Verifier.load().catch((e: unknown) => {
    const cannot = typeof WebAssembly !== 'object' || e instanceof WebAssembly.CompileError
    throw new Error(cannot || e instanceof EvalError ? CANNOT_CHECK : OFFLINE)
  })

export const downloadVerifiableEvidence = async (
  suitReference: string,
  evidenceNumber: number,
): Promise<VerifiableEvidence> => {
  const item = `/phone/api/suits/${encodeURIComponent(suitReference)}/evidence/${evidenceNumber}`
  const [original, certificate, policy, verifier] = await Promise.all([
    fetchFile(`${item}/original`),
    fetchFile(`${item}/certificate`),
    fetchFile('/open/api/policy'),
    loadVerifier(),
  ])
  const [certificateBytes, policyBytes] = await Promise.all([
    certificate.arrayBuffer(),
    policy.arrayBuffer(),
  ])
  return {
    original,
    policyDigest: (await verifier.hash(policy)).sha256,
    verify: async () =>
      verifier.verify(certificateBytes, policyBytes, [await verifier.hash(original)]),
  }
}
