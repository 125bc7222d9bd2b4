// Letters are written, printed, sent and seen to arrive, and the last day moves by the arrival alone.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, readdirSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'
import { callsOf, dayIn, heading, narrow, press, push, until } from './calls.js'

const facts = JSON.parse(readFileSync(`${FOLDER}/overdue/suit-facts.json`, 'utf8'))
const { lender } = facts.branches[0]
const saved = process.env.SHOTS ?? mkdtempSync(`${FOLDER}/saved-`)
const paper = `${FOLDER}/overdue/${readdirSync(`${FOLDER}/overdue`, { recursive: true }).find((name) => name.endsWith('.pdf'))}`

/** 50,000.00 at 3.6 %, which is 5.00 a day, lent 300 days ago. dues: days from today; the principal
 * is due on the last. Nothing was ever paid. */
const lend = async (no, name, dues) => {
  const occurred_at = `${dayIn(-300)} 10:00:00`
  const terms = { occurred_at, amount: '50000.00', rate: '3.6', 'term.end': dayIn(dues.at(-1)) }
  const content_base64 = readFileSync(paper).toString('base64')
  const { template_id, template_version } = facts.texts[0]
  const contract = {
    ...{ 'borrower.kind': '小微企业主', 'borrower.name': name, 'borrower.phone': '15400003456' },
    ...{ 'borrower.id_type': '居民身份证', 'borrower.id_number': '379999198307262646' },
    ...{ 'term.start': dayIn(-300), repayment_method: '利随本清', penalty_rate: '5.4' },
    ...{ rest_days: '不顺延', lender, sub_branch: '青棠支行', template_id, template_version },
  }
  const file = { field: 'file/1', name: '合同.pdf', content_base64 }
  await push(no, 'loan.contract', { ...contract, ...terms }, [file])
  const note = { occurred_at, note_no: `${no}-J1` }
  await push(no, 'loan.drawdown', { ...note, ...terms, 'payee.account': '6200000000000000001' })
  for (const [i, due] of dues.entries())
    await push(no, 'loan.repayment_plan', {
      ...{ ...note, instalment: `${i + 1}`, due_date: dayIn(due) },
      principal: due === dues.at(-1) ? '50000.00' : '0.00',
      interest: `${5 * (due - (dues[i - 1] ?? -300))}.00`,
    })
}
const guarantee = (no, name, id_number, mode) =>
  push(no, 'loan.party', {
    ...{ role: '保证人', name, id_type: '居民身份证', id_number, phone: '15411113456' },
    ...{ address: '山东省云汀市青棠区同心路211号' },
    ...{ 'guarantee.mode': mode, 'guarantee.months': '6' },
  })

let browser, yu, page
before(async () => {
  // Six months after 176 days ago is in five to eight days.
  await lend('HT-N-1', '邱若兰', [-176])
  const borrower = { role: '小微企业主', name: '邱若兰', id_type: '居民身份证' }
  await push('HT-N-1', 'loan.party', { ...borrower, id_number: '379999198307262646' })
  await guarantee('HT-N-1', '聂远山', '379999196504102650', '连带责任保证')
  await guarantee('HT-N-1', '何丽华', '379999198704120115', '一般保证')
  await lend('HT-N-2', '邱若松', [-40, 200])
  yu = await callsOf('yu')
  await until(async () => (await yu('notices')).unwritten.some(({ kind }) => kind === 'guarantor'))
  browser = await openBrowser()
  page = await openPage(browser, `${BANK}/notices`)
  await signIn(page, 'yu')
})
after(() => closeBrowser(browser))

const letter = () => page.getByRole('region', { name: '通知详情' })
const choose = (name) =>
  page.getByRole('navigation', { name: '通知' }).getByRole('button', { name }).click()
const listed = async (to) => (await yu('notices')).letters.findLast((row) => row.to === to)
const act = async (name, values = {}, receipt) => {
  await press(letter(), name)
  const form = page.getByRole('form', { name })
  for (const [label, text] of Object.entries(values)) {
    await form.getByLabel(label).fill(text)
    await form.getByLabel(label).blur()
  }
  if (receipt) await form.getByLabel('回执').setInputFiles(receipt)
  await press(form, name)
}
const printed = async (within, name, file) => {
  const [download] = await Promise.all([page.waitForEvent('download'), press(within, name)])
  await download.saveAs(`${saved}/${file}`)
  const text = execFileSync('pdftotext', [`${saved}/${file}`, '-'], { encoding: 'utf8' })
  return text
    .split('\f')
    .slice(0, -1)
    .map((sheet) => sheet.replace(/\s/g, ''))
}

test('a guarantee that is about to end is saved by a letter that arrives', async () => {
  await page.getByRole('link', { name: '为这 1 笔起草保证人催告' }).click()
  await heading(page, /^1 份通知须在 \d+月\d+日前送达$/)
  await page.getByText('已起草 2 份。').waitFor()
  await choose('何丽华')
  await letter().getByText('收件人为一般保证人，本通知不能维持其保证责任').waitFor()
  await choose('聂远山')
  await letter().getByText('前送达，即属在保证期间内主张保证责任').waitFor()
  await checkPage(page, 'notices')
  await narrow(page, 'notices')

  const { number, due, loan } = await listed('聂远山')
  const sheets = await printed(page, '打印全部 2 份', 'guarantors.pdf')
  assert.equal(sheets.length, 4)
  assert.match(
    sheets[0],
    new RegExp(`^要求承担保证责任通知书编号：${number.replace('-', '-?')}聂远山：`),
  )
  assert.match(sheets[0], /本金50,000\.00元、利息620\.00元、罚息1,3\d\d\.\d0元.*承担连带保证责任/)
  assert.match(sheets[1], /^送达回执.*送达地址：山东省云汀市青棠区同心路211号.*签收人（签字）/)
  assert.match(sheets[2], /何丽华：.*一般保证.*强制执行/)

  await act('邮寄', { 快递单号: '12' })
  await page.getByRole('alert').getByText('请按面单填写').waitFor()
  await page.getByLabel('快递单号').fill('1098 7654 3210')
  await checkPage(page, 'notices-post')
  await press(page.getByRole('form', { name: '邮寄' }), '邮寄')
  await letter().getByText('邮寄单号 109876543210').waitFor()
  const posted = { act: 'post', tracking: '109876543210' }
  const again = await yu(`notices/${number}/events`, { ...posted, on: dayIn(0) })
  assert.equal(again.status, 409)
  const sent = await listed('聂远山')
  assert.deepEqual([sent.state, sent.due], ['sent', due], 'sending moves no day')

  await act('登记送达', { 送达日: dayIn(0) }, paper)
  const year = Number(dayIn(0).slice(0, 4))
  await letter()
    .getByText(new RegExp(`已在保证期间内主张保证责任。.*(${year + 3}|${year + 4})年`))
    .waitFor()
  await heading(page, '1 份通知待寄出')
  await checkPage(page, 'notices-arrived')
  assert.equal(await page.getByRole('region', { name: '待起草的通知' }).count(), 0)
  const { records } = await yu(`loans/${loan}/records`)
  assert.deepEqual(
    records.filter(({ kind }) => kind === 'loan.notice').map(({ says }) => says),
    ['催收函，聂远山，信函，待回执', '催收函，聂远山，信函，已签收'],
  )
})

test('a loan that is stopped gets its letter from the list, and another when that comes back', async () => {
  const isMine = ({ contract_no }) => contract_no?.startsWith('HT-N-')
  await until(async () => (await yu('suits')).loans.filter(isMine).length === 2)
  await page.goto(`${BANK}/suits?view=loans`)
  await page.getByLabel('选中邱若松').check()
  await page.getByLabel('选中邱若兰').check()
  await press(page, '起草通知')
  await checkPage(page, 'notices-bulk')
  await page.getByRole('link', { name: '起草提前到期通知' }).click()
  await page.getByText('邱若兰：本金已全部到期').waitFor()
  assert.ok(await letter().getByRole('button', { name: '邮寄' }).isDisabled())
  await act('填写地址', { 地址: '山东省云汀市澜屿县渔港路31号' })
  await page.getByText('已起草，请打印本通知。').waitFor()
  const [call] = await printed(letter(), '打印', 'call.pdf')
  assert.match(call, /^贷款提前到期通知书.*依据合同第六条的约定.*自本通知送达之日起全部提前到期/)
  await act('邮寄', { 快递单号: 'EA123456789CN' })
  await act('登记未送达')
  await letter().getByText('未能送达', { exact: true }).waitFor()
  await heading(page, '1 份通知未能送达，须重新寄送')
  await checkPage(page, 'notices-returned')
  await act('更换地址重寄', { 地址: '山东省云汀市澜屿县创业街18号' })
  await letter().getByText('创业街18号').waitFor()
  await letter().getByRole('button', { name: '邮寄' }).waitFor()

  const { loan, number } = await listed('邱若松')
  await page.goto(`${BANK}/suits/${loan}`)
  await page.getByRole('link', { name: '起草提前到期通知' }).first().click()
  await page.getByText('1 份此前已起草，未重复生成。').waitFor()
  await page.goto(`${BANK}/loans/${loan}`)
  await press(page, '起草通知')
  await page.getByRole('link', { name: '起草催收函' }).first().click()
  await letter().getByText('不会使本金提前到期').waitFor()
  assert.match((await printed(letter(), '打印', 'demand.pdf'))[1], /同意继续履行/)

  const [feng, cao] = [await callsOf('feng'), await callsOf('cao')]
  assert.deepEqual((await feng(`notices/${number}`)).acts, [])
  assert.equal((await feng(`notices/${number}/events`, { act: 'drop' })).status, 403)
  assert.equal((await cao(`notices/${number}`)).status, 404)
  assert.deepEqual((await cao('notices')).letters, [])
  const tooMany = await yu('notices/write', { loans: Array(51).fill(loan), kind: 'call' })
  assert.match(tooMany.detail, /1 至 50 笔/)
  for (const file of readdirSync(`${FOLDER}/bank`).filter((name) => name.includes('.sqlite')))
    for (const text of ['邱若松', '创业街18号', 'EA123456789CN'])
      assert.ok(!readFileSync(`${FOLDER}/bank/${file}`).includes(text), `${text} in ${file}`)
})

test('a complaint has one reminder, with the letter and the photograph of its receipt', async () => {
  const { id } = (await yu('suits')).loans.find(({ contract_no }) => contract_no.endsWith('000001'))
  await page.goto(`${BANK}/notices?loans=${id}&kind=demand`)
  await page.getByText('已起草 1 份。').waitFor()
  await act('邮寄', { 快递单号: 'EA123456780CN' })
  const photograph = { name: '回执.png', mimeType: 'image/png', buffer: await page.screenshot() }
  await act('登记送达', { 送达日: dayIn(0) }, photograph)
  await page.getByText('已登记送达。').waitFor()
  const { number } = (await yu('notices')).letters.find(({ loan }) => loan === id)
  const { sent, on } = await yu(`notices/${number}`)
  const reference = await until(
    async () => (await yu('drafts', { loans: [id] })).drafts[0].reference,
  )
  const { suit } = await yu(`suits/${reference}`)
  assert.equal(suit.reminded_on, on)
  assert.deepEqual(
    suit.evidence.filter(({ kind }) => kind === 'reminder').map(({ id, pages }) => [id, pages]),
    [[sent.record, 2]],
  )
})
