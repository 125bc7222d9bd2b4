// Any loan is found, corrected, added to and printed; a bank without a file of settings is set up on
// the page; files are taken under the names that staff give them.
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { bankCase } from '../cases.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage } from '../world.js'
import { signIn } from '../world.js'
import { callsOf, dayIn, heading, narrow, press, push, until } from './calls.js'

const { GUZHENG } = process.env
const facts = JSON.parse(readFileSync(`${FOLDER}/overdue/suit-facts.json`, 'utf8'))
const { lender, plaintiff } = facts.branches[0]
const saved = mkdtempSync(`${FOLDER}/saved-`)
const fill = async (form, values) => {
  for (const [label, text] of Object.entries(values)) await form.getByLabel(label).fill(text)
}

// --- two loans that are not in default -----------------------------------------------------------

const inDays = (suffix) =>
  readdirSync(`${FOLDER}/overdue`, { recursive: true })
    .filter((name) => suffix.test(name))
    .map((name) => `${FOLDER}/overdue/${name}`)
const paper = readFileSync(inDays(/\.pdf$/)[0])
const lend = async (no, name, phone) => {
  const terms = { amount: '50000.00', rate: '3.6', 'term.end': dayIn(300) }
  const borrower = { kind: '小微企业主', name, phone, id_type: '居民身份证' }
  const file = { field: 'file/1', name: '合同.pdf', content_base64: paper.toString('base64') }
  const contract = {
    ...Object.fromEntries(Object.entries(borrower).map(([key, text]) => [`borrower.${key}`, text])),
    'borrower.id_number': '379999198307262646',
    'term.start': dayIn(-20),
    repayment_method: '利随本清',
    sub_branch: '青棠支行',
    template_id: facts.texts[0].template_id,
    template_version: facts.texts[0].template_version,
  }
  await push(no, 'loan.contract', { ...contract, ...terms, lender }, [file])
  const note = { note_no: `${no}-J1` }
  await push(no, 'loan.drawdown', { ...note, ...terms, 'payee.account': '6200000000000000001' })
  const due = { instalment: '1', due_date: dayIn(300), principal: '50000.00', interest: '1600.00' }
  await push(no, 'loan.repayment_plan', { ...note, ...due })
}

let browser, yu, page
before(async () => {
  await lend('HT-A-8001', '邱若兰', '15400003456')
  await lend('HT-B-8002', '邱若松', '15400009999')
  const guarantor = { role: '保证人', name: '聂远山', id_type: '居民身份证', phone: '15411113456' }
  await push('HT-B-8002', 'loan.party', { ...guarantor, id_number: '379999196504102650' })
  await push('HT-B-8002', 'loan.repayment', {
    ...{ note_no: 'HT-B-8002-J1', occurred_at: `${dayIn(-10)} 10:00:00`, balance: '0.00' },
    ...{ principal: '50000.00', interest: '50.00', penalty: '0.00' },
  })
  yu = await callsOf('yu')
  browser = await openBrowser()
  page = await openPage(browser, `${BANK}/loans`)
  await signIn(page, 'yu')
  await heading(page, '贷款查询')
})
after(() => closeBrowser(browser))

const find = async (text) => {
  await page.getByLabel('查找姓名').fill(text)
  await page.keyboard.press('Enter')
}
const found = async (calls, text) => (await calls('loans/find', { text })).loans

test('healthy and settled loans are found by four digits, and no address has them', async () => {
  const states = async () => (await found(yu, '3456')).map(({ state }) => state).join()
  await until(async () => (await states()) === '本金已还清,未逾期')
  const asked = []
  page.on('request', (request) => asked.push(request.url()))
  await find('3456')
  await heading(page, '“3456”找到 2 笔贷款')
  await page.getByRole('row', { name: /邱若松 保证人聂远山，电话 154\*{4}3456/ }).waitFor()
  await checkPage(page, 'loans')
  await page.keyboard.press('j')
  await page.keyboard.press('Enter')
  await heading(page, '邱若兰')
  await page.goBack()
  await page.reload()
  await heading(page, '“3456”找到 2 笔贷款')
  assert.deepEqual(
    [...asked, page.url()].filter((url) => /[?#].*3456/.test(url)),
    [],
  )
  assert.deepEqual(await found(await callsOf('cao'), '3456'), [], 'of another sub-branch')
  for (const file of readdirSync(`${FOLDER}/bank`).filter((name) => name.includes('.sqlite'))) {
    const content = readFileSync(`${FOLDER}/bank/${file}`)
    for (const text of ['邱若', '聂远山', '15411113456', 'HT-A-8001', 'HTA8001'])
      assert.ok(!content.includes(text), `${text} in ${file}`)
  }
  await page.getByRole('link', { name: '邱若兰' }).click()
})

test('a field is corrected with its proof, and a repayment is added', async () => {
  await press(page, '借款合同')
  const phone = page.getByRole('group', { name: '手机号' })
  await press(phone, '更正')
  await fill(phone, { 手机号: '1540', 信息来源: '借款人来电' })
  await press(phone, '更正')
  await phone.getByRole('alert').getByText('更正后的手机号').waitFor()
  await fill(phone, { 手机号: '154-0000-7070' })
  const proof = { name: '变更单.pdf', mimeType: 'application/pdf', buffer: paper }
  await phone.locator('input[type=file]').setInputFiles(proof)
  await checkPage(page, 'loan-correcting')
  await press(phone, '更正')
  await phone.getByText(/于雅静 .*更正，借款人来电/).waitFor()
  await page.getByRole('row', { name: /附注 来源说明，借款人来电/ }).waitFor()
  assert.equal((await found(yu, '7070'))[0].borrower, '邱若兰')
  assert.equal((await found(yu, '15400003456')).length, 0)

  const loan = new URL(page.url()).pathname
  await page.goto(`${BANK}${loan}?add=loan.repayment`)
  const form = page.getByRole('form', { name: '补录还款' })
  await form.getByLabel('还款日').fill(dayIn(-1))
  await form.getByLabel('核心交易流水号').click()
  await fill(form, { 还款金额: '1,295' })
  await form.getByText(/该借据在还款日未逾期/).waitFor()
  assert.equal(await form.getByLabel('还本金额').count(), 0)
  await form.getByLabel('按账面').check()
  await fill(form, { 还本金额: '1,200', 还息金额: '95' })
  await form.getByText('按账面登记：利息 95.00 元，本金 1,200.00 元。').waitFor()
  await narrow(page, 'loan-adding')
  await press(form, '补录还款')
  await page.getByText('尚欠本金 48,800.00 元').waitFor()
  await page.getByRole('row', { name: /还款 1 笔 本金 1,200.00 元，利息 95.00 元/ }).waitFor()
  await page.getByRole('heading', { name: /6 条记录均已存证，3 条延迟存证/ }).waitFor()

  const add = { act: 'add', what: 'loan.rate', rate: '3', from: dayIn(0) }
  assert.equal((await (await callsOf('feng'))(`${loan.slice(1)}/events`, add)).status, 403)
})

test('what is ticked is printed with its certificate, and its package verifies', async () => {
  const save = async (name) => {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, name)])
    const path = `${saved}/${download.suggestedFilename()}`
    await download.saveAs(path)
    return path
  }
  await page.getByLabel('打印借款合同').check()
  const one = await save('导出证据包')
  const policy = ['--policy', `${FOLDER}/policy`]
  const verified = spawnSync(GUZHENG, ['verify', one, ...policy], { encoding: 'utf8' })
  assert.equal(verified.status, 0, verified.stdout + verified.stderr)
  await page.getByLabel('打印还款明细').check()
  await page.getByLabel('打印放款').check()
  const text = execFileSync('pdftotext', [await save('打印（附存证证明）'), '-'], {
    encoding: 'utf8',
  })
  assert.match(text, /存\s*证[^]*还\s*款\s*明\s*细[^]*1,200\.00[^]*借\s*据[^]*存\s*证/)
  const names = execFileSync('python3', ['-m', 'zipfile', '-l', await save('导出证据包')])
  assert.equal(names.toString().match(/\.zip/g).length, 3)
})

// --- settings ------------------------------------------------------------------------------------

test('a bank without a file is set up on the page, and a draft is old after a change', async () => {
  const isWhole = ({ loans }) => loans.length === 9 && loans
  const listed = await until(async () => isWhole(await yu('suits')))
  assert.ok(
    listed.every(({ result }) => result === 'stop'),
    'listed, though nothing is set',
  )
  const loan = listed.find(({ sub_branch }) => sub_branch !== '青棠支行')
  const address = `${BANK}/settings?loan=${loan.id}`
  await page.goto(address)
  await page.getByText('由分行复核人修改').waitFor()
  assert.equal(await page.getByRole('button', { name: /^补填/ }).count(), 0)

  const desk = await openPage(browser, `${address}&back=/suits/${loan.id}`)
  await signIn(desk, 'feng')
  const save = async (name, values, choices = {}) => {
    const form = desk.getByRole('form', { name })
    await fill(form, { ...values, 修改原因: '初次设置' })
    for (const [label, choice] of Object.entries(choices))
      await form
        .getByRole('radiogroup', { name: label })
        .getByLabel(choice, { exact: true })
        .check()
    await press(form, name)
    return form
  }
  const { head, service, agents } = plaintiff
  const ALL = { 适用范围: '本行所有支行' }
  await heading(desk, /家支行、\d 种合同待补填/)
  await desk.locator('.el-select').click()
  await desk.getByRole('option', { name: '国有控股' }).click()
  const firm = { 原告住所地: plaintiff.address, 原告类型: plaintiff.type }
  const refused = await save('补填原告', { ...firm, 原告信用代码: '91379999MA0YTFH132' }, ALL)
  await refused.getByRole('alert').getByText('“原告信用代码”').waitFor()
  await checkPage(desk, 'settings-first')
  await save('补填原告', { 原告信用代码: plaintiff.credit_code })
  const person = (who, { name, post, phone, id_number }) => ({
    ...{ [`${who}姓名`]: name, [`${who}职务`]: post },
    ...{ [`${who}电话`]: phone, [`${who}身份证号`]: id_number },
  })
  await save('补填负责人', person('负责人', head), ALL)
  await save('补填送达地址', {
    原告送达地址: service.address,
    收件人: '于雅静',
    收件电话: '0531-12345678',
  })
  const agent = { ...person('代理人一', agents[0]), 代理人一单位: lender }
  await save('补填代理人', agent, { 代理人一权限: '特别授权' })
  const { court } = facts.branches.find(({ sub_branch }) => sub_branch === loan.sub_branch)
  await save('补填法院', { 受诉法院: court }, { 起诉状表格: '2025-07', 考虑先行调解: '否' })
  const { title, clauses } = facts.texts[0].contract
  const text = { 合同名称: title, 利率条款: clauses.rate, 罚息条款: clauses.penalty }
  await desk.getByLabel(/^管辖条款\s/).fill(clauses.jurisdiction.no)
  const more = { 复利条款: clauses.compound, 管辖条款原文: clauses.jurisdiction.text }
  await save('补填名称和条款', { ...text, ...more }, { 是循环额度: '是' })
  await desk.waitForURL(`${BANK}/suits/${loan.id}`)

  const { places } = await (await callsOf('feng'))('settings')
  const other = places.find(({ title }) => title === '青棠支行').forms
  const lacking = other.filter(({ is_lacking }) => is_lacking)
  assert.equal(lacking.map(({ key }) => key).join(), 'service,agents,court')
  const offered = lacking.map(({ act }) => act.fields[0].known)
  assert.deepEqual(offered, [service.address, agents[0].name, ''], 'as another sub-branch has it')

  const answers = `${saved}/answers.json`
  const known = facts.matters.find(({ contract_no }) => contract_no === loan.contract_no)
  writeFileSync(answers, JSON.stringify(known))
  const draft = () => bankCase('yu', 'draft', loan.contract_no, '--answers', answers).drafts[0]
  const { reference } = draft()
  const isChanged = async () => (await until(async () => (await yu('suits')).suits[0])).is_changed
  assert.equal((await yu(`suits/${reference}`)).suit.court, court)
  assert.ok(!(await isChanged()))

  await desk.goto(`${address}&field=/plaintiff/head/phone`)
  await save('修改负责人', { 负责人电话: '15410000777' })
  await desk.getByRole('region', { name: '修改记录' }).getByText('15410000777').waitFor()
  await narrow(desk, 'settings')
  await until(isChanged)
  const change = { what: '负责人电话', before: head.phone, after: '15410000777' }
  assert.deepEqual((await yu(`suits/${reference}`)).changes, [change])
  assert.throws(() => bankCase('feng', 'approve', reference, '--confirm'), /负责人电话/)
  draft()
  bankCase('feng', 'approve', reference, '--confirm')
  assert.equal((await yu('loans/find', { text: reference })).suits[0].reference, reference)
})

// --- files as staff name them --------------------------------------------------------------------

test('a file’s name is asked for once, and mended rows are taken where they are dropped', async () => {
  const rates = (event, rate) =>
    Buffer.from(
      `\ufeff事件编号,合同编号,年利率,生效日,调整时间\n${event},HT-A-8001,${rate},${dayIn(0)},${dayIn(-1)} 09:00:00\n`,
    )
  const drop = async (name, buffer) => {
    await page.goto(`${BANK}/intake`)
    await page.setInputFiles('[data-test=files]', { name, buffer, mimeType: 'text/plain' })
  }
  await drop('12月利率调整.csv', rates('R1', '3.5'))
  await page.getByLabel('12月利率调整.csv').selectOption({ label: '利率调整' })
  await checkPage(page, 'intake-what')
  await press(page, '按此类型读取')
  await heading(page, '1 行全部接收')
  await drop('1月利率调整.csv', rates('R2', '三点四'))
  await heading(page, /1 行.*未接收|未接收.*1 行/)
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /下载/ }).click(),
  ])
  const mend = `
import io, sys, zipfile
old, new = zipfile.ZipFile(sys.argv[1]), io.BytesIO()
with zipfile.ZipFile(new, "w") as z:
    for name in old.namelist():
        z.writestr(name, old.read(name).decode().replace("三点四", "3.4"))
sys.stdout.buffer.write(new.getvalue())`
  const mended = execFileSync('python3', ['-c', mend, await download.path()])
  await drop(download.suggestedFilename().replace('.xlsx', ' (1).xlsx'), mended)
  await heading(page, '1 行全部接收')
})

test('a loan whose last balance differs from its records gets no all-clear', async () => {
  const repay = async (no, phone, principal, balance) => {
    await lend(no, '邱若竹', phone)
    await push(no, 'loan.repayment', {
      ...{ note_no: `${no}-J1`, occurred_at: `${dayIn(-10)} 10:00:00`, balance },
      ...{ principal, interest: '50.00', penalty: '0.00' },
    })
  }
  // The records repay all of it, but the bank's balance is not zero
  await repay('HT-C-8003', '15400007771', '50000.00', '100.00')
  // The bank's balance is not what the records leave
  await repay('HT-D-8004', '15400007772', '10000.00', '30000.00')
  const { loans } = await until(async () => {
    const answer = await yu('loans/find', { text: '邱若竹' })
    const pages = await Promise.all(answer.loans.map(({ id }) => yu(`loans/${id}/records`)))
    const isCosigned = ({ records }) => records.length === 4 && records.every((r) => r.fixing)
    return pages.length === 2 && pages.every(isCosigned) && yu('loans/find', { text: '邱若竹' })
  })
  assert.deepEqual(
    loans.map(({ state }) => state),
    ['记录不全，无法判断', '记录不全，无法判断'],
    'never says 「本金已还清」: and never says 「未逾期」: while the balance differs',
  )
})
