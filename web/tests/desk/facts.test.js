// What is wrong with a suit is mended on its page, is kept by every draft, and reaches the court.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { clerkOf } from '../cases.js'
import { until } from '../wait.js'
import { BANK, COURT, checkPage, closeBrowser, openBrowser, openPage } from '../world.js'
import { passwordOf, signIn } from '../world.js'

const { UNANSWERED, WITNESSES, SHOTS } = process.env
const COUNTY = '鲁9922'
const PHONE = '15499990001'
const SENTENCE = '借款人的门店已搬至望海街22号，仍在经营'
const CLAIM = '判令被告协助办理抵押登记'
const HEIR = {
  kind: 'person',
  name: '宋小海',
  number: '379999198704120115',
  address: '云汀市望海街1号',
}
const MISPRINTED = '379999198704120116'

/** Somebody at a desk, without a browser. */
const personAt = async (desk, user) => {
  const body = JSON.stringify({ user, password: passwordOf(user) })
  const session = await fetch(`${desk}/api/session`, { method: 'POST', body })
  const Cookie = session.headers.get('Set-Cookie').split(';')[0]
  const headers = { Cookie, 'X-Csrf-Token': (await session.json()).csrf }
  return async (path, said) => {
    const isForm = said instanceof FormData
    const answer = await fetch(`${desk}/api/${isForm ? 'with-files/' : ''}${path}`, {
      method: said ? 'POST' : 'GET',
      headers,
      body: isForm ? said : said && JSON.stringify(said),
    })
    if (!/json/.test(answer.headers.get('Content-Type')))
      return Buffer.from(await answer.arrayBuffer())
    return { ...(await answer.json()), http: answer.status }
  }
}
const textOf = (pdf) =>
  execFileSync('pdftotext', ['-raw', '-', '-'], { input: pdf, encoding: 'utf8' }).replace(/\s/g, '')

let browser, page, yu, feng, loan, other, scan, reference
const listed = async (id) => (await yu('suits')).loans.find((row) => row.id === id)
before(async () => {
  ;[browser, yu, feng] = await Promise.all([
    openBrowser(),
    personAt(BANK, 'yu'),
    personAt(BANK, 'feng'),
  ])
  const { loans } = await until(async () => {
    const list = await yu('suits')
    return list.loans.filter((row) => row.result !== 'stop').length === 8 && list
  })
  loan = loans.find((row) => row.contract_no === UNANSWERED).id
  for (const { id } of loans)
    if (!other && /个体工商户/.test((await factsOf(id)).defendants[0].says)) other = id
  scan = await yu(`suits/${other}/papers/head.pdf`)
  page = await openPage(browser, `${BANK}/suits/${loan}?view=parties`)
  await signIn(page, 'yu')
})
after(() => closeBrowser(browser))

/** An act that the server offers, sent as its form would send it. */
const send = (id, act, values, file, who = yu) => {
  const event = { ...values, ...act.with, act: act.event }
  if (!file) return who(`suits/${id}/events`, event)
  const form = new FormData()
  form.append('event', JSON.stringify(event))
  form.append('file/1', new Blob([file]))
  return who(`suits/${id}/events`, form)
}
const done = async (...what) => {
  const answer = await send(...what)
  assert.equal(answer.http, 200, answer.detail)
}
const named = (acts, name) => acts.find((act) => act.name.includes(name))
const entryOf = (sheet, label) => sheet.entries.find((entry) => entry.label === label)
const factsOf = (id) => yu(`suits/${id}/facts`)
const drafted = async (id) => {
  const answer = await yu(`suits/${id}/draft`, {})
  assert.equal(answer.outcome, 'drafted', JSON.stringify(answer))
  return yu(`suits/${answer.reference}`)
}
const approve = ({ reference, version }) =>
  feng(`suits/${reference}/review`, { act: 'approve', version, confirm: true })
const stopsOf = (suit) => suit.findings.filter((finding) => finding.grade === 'stop')

const sheet = (name) => page.getByRole('region', { name })
const row = (name, label) =>
  sheet(name).locator('dl > div', {
    has: page.getByText(label, { exact: true }).and(page.locator('dt')),
  })
/** Presses the button in that place, fills its form by the labels, and sends it. */
const fill = async (place, button, values) => {
  await place.getByRole('button', { name: button, exact: true }).first().click()
  const form = place.getByRole('form', { name: button })
  for (const [label, value] of Object.entries(values)) {
    const field = form.locator('.field', { has: page.locator(`> :first-child:text("${label}")`) })
    const kind = await field.first().evaluate((at) => at.querySelector('input, textarea').type)
    const input = field.first().locator('input, textarea').first()
    if (kind === 'radio') await field.getByLabel(value).check()
    else if (kind === 'file')
      await input.setInputFiles({ name: '扫描.pdf', mimeType: 'application/pdf', buffer: value })
    else if (await field.first().locator('.el-select').count()) {
      await field.first().locator('.el-select').click()
      await page.getByRole('option', { name: value, exact: true }).click()
    } else await input.fill(value)
  }
  await form.getByRole('button', { name: button }).click()
  return form
}
const mend = async (...what) => {
  const form = await fill(...what)
  await form.waitFor({ state: 'detached' }).catch(async () => assert.fail(await form.innerText()))
}

test('what a loan lacks is filled in before any draft, and its screening sees it', async () => {
  assert.equal((await listed(loan)).result, 'stop')
  const source = { 信息来源: '工商登记查询' }
  await mend(row(/^被告一/, '法定代表人职务'), '填写', { 法定代表人职务: '经理', ...source })
  const [firm] = (await factsOf(loan)).defendants
  for (const [label, value] of [
    ['类型', '有限责任公司'],
    ['所有制性质', '民营'],
  ])
    await done(loan, entryOf(firm, label).acts[0], { value, source: '营业执照' })
  await mend(row(/^被告二/, '保证合同'), '填写', {
    保证方式: '连带责任保证',
    签订日: '2025-03-05',
    保证期间: '36',
    信息来源: '合同原件',
  })
  await row(/^被告二/, '保证合同')
    .getByText('于雅静')
    .waitFor()
  await until(async () => (await listed(loan)).result !== 'stop')
})

test('a bad value is refused at its form, and nothing is written', async () => {
  const place = row(/^被告二/, '电话')
  const form = await fill(place, '更正', { 电话: '154', 信息来源: '本人确认' })
  await form.getByRole('alert').getByText('“电话”请填写 11 位手机号').waitFor()
  assert.equal(await form.getByLabel('电话').getAttribute('aria-invalid'), 'true')
  assert.equal(await form.locator('.refused').count(), 1)
  await checkPage(page, 'facts-parties')
  await form.getByRole('button', { name: '取消' }).click()

  const facts = await factsOf(loan)
  const [firm, guarantor] = facts.defendants
  const source = '本人确认'
  const number = entryOf(guarantor, '证件号码').acts[0]
  const cost = { name: '律师费', amount: '8000', date: '2025-03-05' }
  for (const [words, ...what] of [
    [/校验位有误/, number, { value: MISPRINTED, source }],
    [/证明材料/, number, { value: MISPRINTED, source, as_printed: '照原样，证件上就是这样' }],
    [/与当前内容相同/, number, { value: number.fields[0].known, source }],
    [/无法打印/, entryOf(guarantor, '职务').acts[0], { value: '经理|😀', source }],
    [/“信息来源”未填写/, entryOf(guarantor, '职务').acts[0], { value: '经理' }],
    [/唯一的借款人/, named(firm.acts, '不列为被告'), { why: '试试' }],
    [/未选择文件/, facts.costs.acts[0], cost],
    [/PDF、JPG 或 PNG/, facts.costs.acts[0], cost, 'no paper'],
    [/法院收取的费用/, facts.costs.acts[0], { ...cost, name: '案件受理费' }, scan],
    [/大于零.*晚于今日/, facts.costs.acts[0], { ...cost, amount: '-1', date: '2099-01-01' }, scan],
    [/经办/, facts.costs.acts[0], cost, scan, feng],
  ])
    assert.match((await send(loan, ...what)).detail, words)
  assert.deepEqual((await factsOf(loan)).story, facts.story)
  assert.doesNotMatch(JSON.stringify(await feng(`suits/${loan}/facts`)), /"event"/)
})

test('who corrects and drafts at once gets the new value, and a later mending makes it old', async () => {
  const place = row(/^被告二/, '电话')
  await mend(place, '更正', { 电话: '154-9999-0001', 信息来源: '本人确认', 证明材料: scan })
  const first = await drafted(loan)
  reference = first.reference
  assert.equal(first.suit.defendants[1].phone, PHONE)
  assert.equal(first.changes, undefined)
  assert.match(await place.locator('ins').innerText(), new RegExp(PHONE))
  assert.match(await place.innerText(), /删除\s*1\d{10}[^]*于雅静.*来自本人确认/)

  await page.goto(`${BANK}/suits/${reference}?view=papers`)
  const own = sheet('补充内容')
  await own.getByRole('button', { name: '事实与理由' }).click()
  await own.getByLabel('补充的内容').fill(`欠${first.total}元，又许诺还5万元`)
  await own.getByText(/^记录中没有5万元/).waitFor()
  await own.getByLabel('补充的内容').fill(SENTENCE)
  await own.getByLabel('修改原因').fill('上门时看到')
  await own.getByRole('button', { name: '保存修改' }).click()
  await own.locator('ins').getByText(SENTENCE).waitFor()
  assert.match((await approve(first)).detail, /起草后有人工修改.*望海街22号.*重新起草/)
  await until(async () => (await yu('suits')).suits.find((suit) => suit.is_changed))
})

test('evidence and costs are added and taken out', async () => {
  await page.getByRole('tab', { name: '欠款计算' }).click()
  const cost = {
    费用名称: '律师费',
    金额: '8,000',
    付款日: (await yu('session')).today,
    凭证: scan,
  }
  await mend(sheet('实现债权的费用'), '添加费用', cost)
  await page.getByRole('tab', { name: '证据' }).click()
  await mend(sheet('补充和不采用的证据'), '补充证据', {
    文件: scan,
    证据种类: '其他材料',
    名称: '上门照片',
    证明目的: '借款人仍在经营',
    发生日期: '2025-01-06',
  })
  await mend(page.locator('tbody', { hasText: '签约身份核验记录' }), '不予采用', { 理由: '重复' })
  await page.getByText('下一版本不再采用').waitFor()
  await checkPage(page, 'facts-evidence')

  let facts = await factsOf(loan)
  await done(loan, facts.own[1].acts[0], { text: `${CLAIM}。`, why: '合同约定' })
  await done(loan, facts.costs.acts[0], { name: '评估费', amount: '7', date: '2025-01-05' }, scan)
  facts = await factsOf(loan)
  await done(loan, entryOf(facts.costs, '评估费').acts[0], { why: '记错了' })
  const { evidence } = await yu(`suits/${reference}`)
  const at = evidence.findIndex((item) => item.kind === 'reminder')
  await done(
    loan,
    named(facts.items[at].acts, '替换文件'),
    { on: '2025-01-07', why: '不清楚' },
    scan,
  )

  const second = await drafted(loan)
  const kinds = (kind) => second.evidence.filter((item) => item.kind === kind && !item.annex)
  assert.deepEqual(stopsOf(second), [])
  assert.equal(second.suit.result.costs, '8000.00')
  assert.deepEqual(
    ['check', 'cost', 'reminder'].map((kind) => kinds(kind).length),
    [0, 1, 1],
  )
  assert.notEqual(kinds('reminder')[0].id, evidence[at].id)
  const { papers } = await yu(`suits/${reference}/papers`)
  const { rows } = papers.find(({ name }) => name === 'evidence-list.pdf').paper
  assert.deepEqual(
    second.evidence.map(({ id }, i) => rows[i].cells.join().includes(id)),
    rows.map(() => true),
    'each item has the place that the printed list gives it',
  )
  assert.deepEqual(
    [kinds('other')[0].happened_on, kinds('other')[0].is_made],
    ['2025-01-06', undefined],
  )
  await page.goto(`${BANK}/suits/${reference}?view=papers`)
  await page.getByText(CLAIM).first().waitFor()
  await page.setViewportSize({ width: 1024, height: 900 })
  await checkPage(page, 'facts-papers-1024')
})

test('the court has all of it, also what is mended when it asks for a supplement', async () => {
  const atCourt = (filing) =>
    until(async () => {
      const found = await clerk(`filings/ccb.sd/${filing}`)
      return found.http === 200 && found
    })
  const complaintOf = async (filing) => {
    const text = JSON.stringify(await atCourt(filing))
    const [, sm3] = [...text.matchAll(/"slot":"complaint"[^}]*?"sm3":"(\w+)"/g)].at(-1)
    return clerk(`filings/ccb.sd/${filing}/files/${sm3}`)
  }
  const handIn = async (suit) => {
    assert.equal((await approve(suit)).http, 200)
    assert.deepEqual((await yu('filings/site', { references: [reference] })).filed, [reference])
  }
  clerkOf(COUNTY, 'list')
  const clerk = await personAt(COURT, 'clerk-9922')
  await handIn(await yu(`suits/${reference}`))
  const pdf = await complaintOf(reference)
  if (SHOTS) writeFileSync(`${SHOTS}/facts-complaint.pdf`, pdf)
  const complaint = textOf(pdf)
  for (const words of [PHONE, `元。${SENTENCE}。`, '律师费8,000.00元', '职务：经理'])
    assert.ok(complaint.includes(words), words)
  assert.ok(complaint.includes(`${PHONE}（经原告更正`), 'it is not put down to the contract')
  assert.equal(complaint.split(CLAIM).length - 1, 2, 'in 其他请求, and at the end of all claims')
  const added = (await atCourt(reference)).evidence.find((item) => item.name === '上门照片')
  assert.deepEqual([added.result, added.fixing.happened], ['late', '2025-01-06'])

  clerkOf(COUNTY, 'supplement', reference, '--reason', 'identity_unclear')
  await until(async () => (await yu(`suits/${reference}`)).filed.stage === 'supplement')
  const address = entryOf((await factsOf(reference)).defendants[1], '经常居住地').acts[0]
  await done(reference, address, { value: '云汀市槐荫巷7号', source: '上门核实' })
  await handIn(await drafted(reference))
  await until(async () => textOf(await complaintOf(reference)).includes('槐荫巷7号'))
})

test('who is sued, and upon what, is kept for a new suit of the loan', async () => {
  const source = '工商登记查询'
  let facts = await factsOf(other)
  const gone = facts.defendants[0].title
  const closed = { ...HEIR, cause: '个体工商户注销', on: '2025-01-05', source }
  await done(other, named(facts.defendants[0].acts, '变更被告'), closed)
  const owner = { ...HEIR, role: '抵押人或出质人', name: '宋大海', number: MISPRINTED, source }
  const as_printed = '照原样，证件上就是这样'
  await done(other, facts.others[0].acts[0], { ...owner, why: '抵押人', as_printed })
  const thing = { kind: '抵押', object: '望海街3号房屋', signed_on: '2025-01-05', source }
  await done(
    other,
    facts.others[1].acts[0],
    { ...thing, owner: '宋大海', registered: '正式登记' },
    scan,
  )
  await done(other, facts.others[2].entries[1].acts[0], { property: '宋小海的存款\n\n汽车一辆' })

  const first = await drafted(other)
  assert.deepEqual(
    first.suit.defendants.map((d) => d.name),
    ['宋小海', '宋大海'],
  )
  assert.equal(first.suit.defendants[0].stands_for.name, gone)
  const lacking = stopsOf(first).map((f) => `${f.evidence_kind} ${f.evidence_about}`)
  assert.deepEqual(lacking, ['identity 宋小海', 'succession 宋小海', 'identity 宋大海'])
  const { version } = first
  await yu(`suits/${first.reference}/review`, { act: 'drop', version, reason: '材料不全' })

  facts = await factsOf(other)
  const [leave] = facts.defendants[1].acts
  assert.match((await send(other, leave, { why: '不告他' })).detail, /先删除该担保物/)
  for (const [kind, about] of lacking.map((words) => words.split(' ')))
    await done(
      other,
      facts.evidence.acts[0],
      { kind, about, proves: '是谁', on: '2025-01-05' },
      scan,
    )
  const second = await drafted(other)
  assert.notEqual(second.reference, first.reference)
  assert.deepEqual(stopsOf(second), [])
  assert.deepEqual(second.suit.preserve, { property: ['宋小海的存款', '汽车一辆'] })
  const complaint = textOf(await yu(`suits/${second.reference}/papers/complaint.pdf`))
  assert.match(complaint, new RegExp(`望海街3号房屋.*${MISPRINTED}，校验位不符`))

  // What is changed back leaves the draft as good as it was.
  const drop = named(facts.others[1].entries[0].acts, '删除')
  const remark = facts.own[2].acts[0]
  await done(other, remark, { text: '一句话', why: '试试' })
  assert.match((await send(other, remark, { text: '另一句', why: '同时' })).detail, /被他人修改/)
  await done(other, (await factsOf(other)).own[2].acts[0], { text: '', why: '不要了' })
  assert.equal((await yu(`suits/${second.reference}`)).changes, undefined)
  await done(other, drop, { why: '已经解除' })
  assert.match((await send(other, drop, { why: '又一次' })).detail, /被他人修改/)
  await done(other, leave, { why: '抵押已经解除' })
  assert.equal(
    (await drafted(other)).evidence.some((item) => item.about === '宋大海'),
    false,
  )
  await done(other, (await factsOf(other)).others[0].entries[0].acts[0], {})
  assert.equal((await factsOf(other)).defendants.length, 2)

  const { acts } = (await factsOf(other)).defendants[1]
  const twice = await send(other, named(acts, '变更被告'), { ...closed, cause: '死亡' })
  assert.match(twice.detail, /已承担另一人的债务/)
})

test('a file stays in the story when its guarantee is set back', async () => {
  const correct = async (months, file) => {
    const [act] = entryOf((await factsOf(loan)).defendants[1], '保证合同').acts
    const known = Object.fromEntries(act.fields.map(({ key, known }) => [key, known]))
    await done(loan, act, { ...known, months, source: '合同原件' }, file)
  }
  await correct('24', scan)
  await correct('36')
  assert.match(JSON.stringify((await yu(`suits/${loan}`)).changes), /证据：.*保证.*补充一个文件/)
})

test('where the courts take long to sign, the page says so and drafts by itself', async (t) => {
  const { id } = (await yu('suits')).loans.find((row) => row.result !== 'stop' && row.id !== other)
  // One court is no quorum. It stays, since a bank that can compare its clock with none records nothing.
  const [, ...others] = WITNESSES.split(' ')
  const signal = (name) => others.forEach((pid) => process.kill(+pid, name))
  t.after(() => signal('SIGCONT'))
  await page.goto(`${BANK}/suits/${id}?view=parties`)
  signal('SIGSTOP')
  await mend(row(/^被告/, '电话').first(), '更正', { 电话: PHONE, 信息来源: '本人确认' })
  await page.getByRole('button', { name: /^起草|^送.*复核/ }).click()
  await page.getByText('正在存证', { exact: true }).waitFor()
  await checkPage(page, 'facts-waiting-1024')
  signal('SIGCONT')
  await page.waitForURL(/\/suits\/S\d{8}-/)
  assert.equal((await yu(`suits/${id}`)).suit.defendants[0].phone, PHONE)
})

test('each of two similar things shows its own correction', async () => {
  const { defendants, others } = await factsOf(loan)
  const thing = {
    owner: defendants[0].title,
    kind: '抵押',
    object: '望海街9号房屋',
    signed_on: '2025-01-05',
    registered: '正式登记',
    source: '合同原件',
  }
  const limit = { max: '１０,０００', fixed_on: '2030-01-05' }
  await done(loan, others[1].acts[0], { ...thing, why: '第一项' })
  await done(loan, others[1].acts[0], { ...thing, ...limit, why: '第二项' })
  const added = (await factsOf(loan)).others[1].entries.slice(-2)
  assert.deepEqual(
    added.map((entry) => entry.changed.why),
    ['来自合同原件，第一项', '来自合同原件，第二项'],
  )
})
