// The form for one hearing asks about its day, hour and judge, as the table for many does.
import { expect, test, vi } from 'vitest'
import { createSSRApp, h, ref } from 'vue'
import { renderToString } from 'vue/server-renderer'
import DocketStepForm from '../../src/court/cases/DocketStepForm.vue'
import { listStepDoubts } from '../../src/court/pretrial/step-doubts'

vi.mock('../../src/common/session', () => ({ session: ref({ today: '2027-03-01' }) }))
vi.mock('../../src/common/client', () => ({ getDataOrThrow: (call) => call }))
vi.mock('../../src/court/client', () => ({ court: { GET: () => new Promise(() => {}) } }))
vi.mock('../../src/common/keyboard', () => ({ useKeyboardShortcuts: () => {} }))
vi.mock('../../src/common/DayField.vue', () => ({ default: () => null }))
vi.mock('../../src/court/ui/PdfFilePicker.vue', () => ({ default: () => null }))
vi.mock('../../src/court/ui/ActionFormPanel.vue', () => ({
  default: (_, { slots }) => [slots.default(), slots.send()],
}))
vi.mock('../../src/court/cases/docket-paper', () => ({
  useDocketPaper: () => ({ reading: ref(), isReading: ref(false) }),
}))

const show = async (code, on, answer_by, unserved) => {
  const app = createSSRApp(DocketStepForm, {
    courtCase: { answer_by, unserved },
    forms: [{ code, label: code, fields: [] }],
    parties: [],
    known: { code, on },
    isSending: false,
  })
  app.component('ElButton', ({ disabled }) => h('button', { disabled }))
  app.config.warnHandler = () => {}
  const html = await renderToString(app)
  return html.includes('不能缺席判决') && html.includes('仍按该日排期')
}

test('a hearing within the time to answer, or before it has begun, needs a consent', async () => {
  expect(await show('hearing', '2027-03-09', '2027-03-09')).toBe(true)
  expect(await show('hearing', '2027-06-01', undefined, 1)).toBe(true)
  expect(await show('hearing', '2027-06-01', '2027-03-09', 1)).toBe(true)
  for (const other of [
    ['hearing', '2027-03-10', '2027-03-09', 0],
    ['hearing', '2027-03-09', undefined, 0],
    ['assigned', '2027-03-01', '2027-03-09', 1],
  ])
    expect(await show(...other)).toBe(false)
})

test.each([
  ['hearing', { on: '2027-03-08', time: '08:00', judge: '方正明' }, []],
  ['hearing', { on: '2027-03-07', time: '02:30' }, ['休息日', '02:30']],
  ['hearing', { on: '2027-03-08', time: '18:00' }, ['18:00']],
  ['assigned', { on: '2027-03-07', judge: ' 方正明 ' }, []],
  ['assigned', { on: '2027-03-08', judge: '方正铭' }, ['方正铭']],
])('%s with %o raises %o', (code, input, words) => {
  const doubts = listStepDoubts(code, input, { judges: ['方正明'], rest_days: ['2027-03-07'] })
  expect(doubts).toEqual(words.map((word) => expect.stringContaining(word)))
})
