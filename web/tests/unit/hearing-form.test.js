// The form for one hearing warns of a day within the time to answer, as the table for many does.
import { expect, test, vi } from 'vitest'
import { createSSRApp, h, ref } from 'vue'
import { renderToString } from 'vue/server-renderer'
import DocketStepForm from '../../src/court/cases/DocketStepForm.vue'

vi.mock('../../src/common/session', () => ({ session: ref({ today: '2027-03-01' }) }))
vi.mock('../../src/common/keyboard', () => ({ useKeyboardShortcuts: () => {} }))
vi.mock('../../src/common/DayField.vue', () => ({ default: () => null }))
vi.mock('../../src/court/ui/PdfFilePicker.vue', () => ({ default: () => null }))
vi.mock('../../src/court/ui/ActionFormPanel.vue', () => ({
  default: (_, { slots }) => [slots.default(), slots.send()],
}))
vi.mock('../../src/court/cases/docket-paper', () => ({
  useDocketPaper: () => ({ reading: ref(), isReading: ref(false) }),
}))

const show = async (code, on, answer_by) => {
  const app = createSSRApp(DocketStepForm, {
    courtCase: { answer_by },
    forms: [{ code, label: code, fields: [] }],
    parties: [],
    known: { code, on },
    isSending: false,
  })
  app.component('ElButton', ({ disabled }) => h('button', { disabled }))
  app.config.warnHandler = () => {}
  const html = await renderToString(app)
  return { warns: html.includes('不能缺席判决'), waits: /<button[^>]* disabled/.test(html) }
}

test('a hearing up to the last day for the answer needs a consent', async () => {
  expect(await show('hearing', '2027-03-09', '2027-03-09')).toEqual({ warns: true, waits: true })
  for (const other of [
    ['hearing', '2027-03-10', '2027-03-09'],
    ['hearing', '2027-03-09', undefined],
    ['assigned', '2027-03-01', '2027-03-09'],
  ])
    expect(await show(...other)).toEqual({ warns: false, waits: false })
})
