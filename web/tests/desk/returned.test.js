// The clerk returns a filing for each reason of the court's rules. The bank mends it by that
// reason's own button, and the court sees what has come.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { until } from '../wait.js'
import { BANK, COURT, checkPage, openPage, sendNow, signIn } from '../world.js'
import { SCAN, act, approve, atStage, clerk, day, demand, fileSuit } from './mending.js'
import { fill, must, now, paperAtCourt, press, tryToFile } from './mending.js'
import { KNOWN, draft, explain, feng, goTo, guaranteed, open, playRows, title, yu } from './rows.js'

const rules = new URL('../../../data/court/policy-1.json', import.meta.url)
const { reasons, labels } = JSON.parse(readFileSync(rules, 'utf8'))

/** A file that the court does not have yet. */
const newScan = (mark) => ({
  文件: { ...SCAN, buffer: Buffer.concat([SCAN.buffer, Buffer.from(`\n% ${mark}\n`)]) },
  发生日期: day(40),
})
const addText = (text) => (here) =>
  act(here, '添加补充内容', { 补充的内容: text, 理由: '法院要求' })
const isPhone = (one) => one.with?.member === 'phone'
/** A change of the complaint is no file, so it does not answer the request. */
const replaceContract = async (here, loan, words) => {
  const { defendants } = await must('yu', `suits/${loan.id}/facts`)
  const phone = defendants[0].entries.flatMap(({ acts }) => acts ?? []).find(isPhone)
  const change = { act: phone.event, ...phone.with, value: '15410000088', source: '本人确认' }
  await must('yu', `suits/${loan.id}/events`, change)
  await open(yu, loan)
  await press(here, '确认已修改')
  await yu.getByText('本项须提交新文件').waitFor()
  await press(here, '在“证据”中替换文件')
  const contract = yu.locator('tbody', { hasText: '借款合同' }).first()
  await act(contract, '替换文件', { ...newScan('清晰件'), 理由: '法院要求' })
  await until(async () => /已替换/.test(JSON.stringify(await must('yu', `suits/${loan.id}/facts`))))
  await open(yu, loan)
  await press(demand(yu, words), '确认已修改')
}
const reseal = (here) => press(here, '批准后盖章并重新提交')
const changeSettings = (button, values) => async (here, loan, words) => {
  await open(feng, loan)
  await press(demand(feng, words), button)
  await feng.waitForURL(/\/settings/)
  await fill(feng.locator('main'), { ...values, 修改原因: '法院要求' })
  await now(feng).waitFor()
  await open(yu, loan)
  await press(here, '确认已修改')
}

/** Nothing is read here, so the printed pages do for their scan. */
const uploadSealedPapers = async (reference) => {
  const seal = yu.getByRole('group', { name: '盖章' })
  const { papers } = (await must('yu', `seals/${reference}`)).suits[0]
  for (const { name, title } of papers.filter(({ state }) => state === 'open')) {
    const printed = await yu.request.get(`${BANK}/api/suits/${reference}/papers/${name}`)
    const buffer = Buffer.concat([await printed.body(), Buffer.from('\n% sealed\n')])
    await act(seal, '上传盖章件', { 文书: title, 扫描件: { ...SCAN, buffer } })
    const unread = seal.locator('li', { hasText: `${title}未经系统核对` })
    await act(unread, '人工确认已盖章', {})
    await unread.waitFor({ state: 'detached' })
  }
}

/** The papers keep their seals, so a second promise would send the rejected scan again. */
const promiseSameSeal = async (loan, reference, code) => {
  clerk('supplement', reference, '--reason', code)
  await atStage(reference, 'supplement')
  await open(yu, loan)
  await reseal(demand(yu, labels[code]))
  await title(yu, '已全部答复')
  await draft(loan, '第 3 版待另一人复核')
  await approve(reference)
  await open(yu, loan)
  await uploadSealedPapers(reference)
  assert.match(await tryToFile(reference), /与上次提交的相同/)
}

/** How each reason is mended, what the court's page then says, and [a paper, words in it]. */
const WAYS = {
  identity_unclear: [
    (here) => act(here, '补充证据', { ...newScan('card'), 所涉当事人: '冯远山' }),
    '已提交',
    ['证据清单', '原告提供冯远山的主体身份'],
  ],
  authority_unclear: [
    changeSettings('修改代理人', { 代理人一电话: '15410000077' }),
    '无法核对',
    ['起诉状', '15410000077'],
  ],
  jurisdiction_unclear: [addText('合同在青棠区履行。'), '无法核对', ['起诉状', '合同在青棠区履行']],
  claims_unclear: [addText('利息按附表计算。'), '已提交', ['起诉状', '利息按附表计算']],
  defendant_unclear: [
    (here) => act(here, '的住所地', { 住所地: '青棠区新民路66号', ...KNOWN }),
    '已提交',
    ['起诉状', '新民路66号'],
  ],
  signature_missing: [reseal, '无法核对'],
  evidence_unreadable: [replaceContract, '已提交'],
  evidence_differs: [
    (here) => explain(here, '原件当面提交'),
    '无法核对',
    ['补正说明', '原件当面提交'],
  ],
  evidence_list_missing: [reseal, '无法核对'],
  service_address_missing: [
    changeSettings('修改原告送达地址', { 收件人: '安然' }),
    '无法核对',
    ['送达地址确认书', '安然'],
  ],
}

const keyOf = (code) => code.replaceAll('_', '-')
const loans = playRows(
  [],
  reasons.map(({ code }) => keyOf(code)),
  (all) => guaranteed(all['identity-unclear'], { role: '共同借款人' }),
)
let court

for (const { code } of reasons)
  test(labels[code], async () => {
    assert.ok(WAYS[code], 'each of the court’s reasons has a way to mend it')
    const [loan, [mend, verdict, [paper, words] = []]] = [loans[keyOf(code)], WAYS[code]]
    const { reference, findings } = await must('yu', `suits/${loan.id}/draft`, {})
    assert.ok(reference, JSON.stringify(findings))
    await approve(reference)
    await fileSuit(reference)
    await atStage(reference, 'review')
    clerk('supplement', reference, '--reason', code)
    await atStage(reference, 'supplement')

    await open(yu, loan)
    await mend(demand(yu, labels[code]), loan, labels[code])
    await title(yu, '已全部答复')
    await checkPage(yu, `returned-${code}`)
    await draft(loan, '第 2 版待另一人复核')
    await approve(reference)
    await open(yu, loan)
    if (mend === reseal) await uploadSealedPapers(reference)
    await sendNow(yu, () => press(now(yu), '提交补正材料'))
    await atStage(reference, 'review')

    const path = `/filings/ccb.sd/${reference}`
    if (court) await goTo(court, path)
    else await signIn((court = await openPage(yu.context().browser(), COURT + path)), 'clerk-9902')
    const item = court.locator('.asked li', { hasText: labels[code] })
    assert.match(await item.innerText(), new RegExp(`^${verdict}`))
    if (paper) assert.ok((await paperAtCourt(reference, paper)).text.includes(words), words)
    if (code === 'signature_missing') await promiseSameSeal(loan, reference, code)
  })
