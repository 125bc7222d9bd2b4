// The bulk step that drafts applications for enforcement.
import { beforeEach, expect, test, vi } from 'vitest'
import { getDataOrThrow } from '../../src/common/client'
import { APPLICATION, draftApplication } from '../../src/bank/motions/applications'
import { sendAction } from '../../src/bank/ui/send-action'

vi.mock('../../src/common/client', () => ({ getDataOrThrow: vi.fn() }))
vi.mock('../../src/bank/api-client', () => ({ bank: { GET: () => {} } }))
vi.mock('../../src/bank/motions/motions', () => ({ motionApiUrl: () => '' }))
vi.mock('../../src/bank/suits/rows', () => ({ awaitsEnforcement: () => true }))
vi.mock('../../src/bank/ui/send-action', () => ({ sendAction: vi.fn() }))
beforeEach(() => void sendAction.mockReset().mockResolvedValue({ motion: {} }))

/** The steps begin with the newest. */
const draftOutdated = (...steps) => {
  const motion = {
    kind: 'enforcement',
    state: 'approved',
    outdated: '起草后有新的还款',
    acts: [{ key: 'draft' }],
    story: steps.map((code) => ({ code })),
  }
  getDataOrThrow.mockResolvedValue({ motions: [motion], offers: [] })
  return draftApplication({ key: 'S' }, APPLICATION)
}
const sent = () => sendAction.mock.calls.map(([, action]) => action.key)

test('a downloaded application may be at the court, so it is left to the officer', async () => {
  await expect(draftOutdated('downloaded', 'approved', 'drafted')).rejects.toThrow('提交法院的')
  expect(sent()).toEqual([])
})

test('the download of an earlier version does not hold back a redraft', async () => {
  await draftOutdated('approved', 'drafted', 'downloaded', 'approved', 'drafted')
  expect(sent()).toEqual(['draft', 'submit'])
})
