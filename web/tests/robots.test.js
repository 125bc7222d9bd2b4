// Robots at work, over the demonstration's robot and the old systems in which it works.
import assert from 'node:assert/strict'
import { after, afterEach, before, test } from 'node:test'
import { readFileSync, readdirSync } from 'node:fs'
import { bankCase, officerOf } from './cases.js'
import { askPeople, keepPicture, leaseTask, stopTask, untilStopped } from './robot.js'
import { until as waitUntil } from './wait.js'
import {
  BANK,
  FOLDER,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
  sendNow,
  signIn,
  heldActs,
  stopClock,
} from './world.js'

const PATIENCE_MS = 240_000
let browser
before(async () => (browser = await openBrowser()))
afterEach(() => closePages(browser))
after(() => closeBrowser(browser))

const open = async (path, width, who = ['yu']) => {
  const page = await openPage(browser, `${BANK}${path}`, width)
  await signIn(page, ...who)
  await page.locator('main h1').waitFor()
  return page
}
const ask = (page, path) =>
  page.evaluate(async (at) => {
    const answer = await fetch(at)
    return { status: answer.status, body: await answer.json().catch(() => undefined) }
  }, `/api/${path}`)
/** The first thing that `wanted` finds in an answer, however busy the machine is. */
const until = (page, path, wanted) =>
  waitUntil(async () => wanted((await ask(page, path)).body), `${path}: ${wanted}`, PATIENCE_MS)
/** A task that a robot has done, with a picture of its: it may still be on its way. Tasks are asked
 * for by number, because the list forgets the finished ones at midnight. */
const doneTask = (page) => {
  const look = async () => {
    for (let id = 1; ; id++) {
      const { status, body } = await ask(page, `robots/tasks/${id}`)
      if (status !== 200) return
      const picture = body.steps.flatMap((step) => step.pictures)[0]
      if (body.task.state === 'done' && picture) return { ...body.task, picture }
    }
  }
  return waitUntil(look, 'a finished task with a picture', PATIENCE_MS)
}
/** So many that the other robot does not take all their tasks at once. */
const someContracts = async (page) => {
  const { loans } = (await ask(page, 'suits')).body
  return loans.slice(0, 3).map((loan) => loan.contract_no)
}
const collect = async (page, text) => {
  await page.getByRole('button', { name: '发起机器人采集' }).click()
  const field = page.getByRole('textbox', { name: '合同编号，每行一个' })
  assert.ok(await field.evaluate((at) => at === document.activeElement), 'one can paste at once')
  await field.fill(text)
  await page.getByRole('button', { name: /^采集 \d+ 份/ }).click()
}

test('a run is followed step by step, with its pictures and what was read', async () => {
  const page = await open('/robots')
  await page.getByRole('heading', { name: '采集任务', exact: true }).waitFor()
  const task = await doneTask(page)
  await checkPage(page, 'robots')
  await page.goto(`${BANK}/robots/tasks/${task.id}`)
  await page.getByRole('heading', { name: /已完成，用时/ }).waitFor()
  await page.getByRole('img', { name: `${task.name}的屏幕` }).waitFor()
  const steps = page.getByRole('listitem').filter({ has: page.locator('.took') })
  assert.ok((await steps.count()) > 5)
  await page.keyboard.press('k')
  await page.locator('[aria-current=step]').waitFor()
  await checkPage(page, 'robot-run')
  const picture = await page.evaluate(async (id) => {
    const answer = await fetch(`/api/robots/pictures/${id}`)
    return [answer.headers.get('cache-control'), answer.headers.get('content-type')]
  }, task.picture)
  assert.deepEqual(picture, ['no-store', 'image/png'])
})

test('a pasted list goes to the robots, and all refusals come at once', async () => {
  const page = await open('/robots')
  await collect(page, '合同编号\tLS0000000000000001\r\nLS0000000000000002 ')
  await page.getByText('3 份未能提交').waitFor()
  const refused = page.getByRole('list', { name: /^未能提交的合同/ }).getByRole('listitem')
  assert.equal(await refused.count(), 3)
  await checkPage(page, 'robots-ask')
})

test('a captcha is answered from the page of today; what stops is told with its place', async () => {
  const page = await open('/suits')
  await page.waitForSelector('main table')
  const contracts = await someContracts(page)
  await page.goto(`${BANK}/robots`)
  const leased = leaseTask()
  await collect(page, contracts.join('\n'))
  const task = await leased
  const png = await page.screenshot({ clip: { x: 0, y: 0, width: 160, height: 60 } })
  const answered = askPeople(task.id, '请输入法院网站上的验证码', png)

  await page.goto(BANK)
  const waits = page.getByRole('listitem').filter({ hasText: '机器人待应答' })
  await waits.getByRole('link', { name: /^应答/ }).click()
  const sheet = page.getByRole('dialog', { name: '请输入法院网站上的验证码' })
  await sheet.getByRole('img').waitFor()
  await page.waitForFunction(() => /^（1）/.test(document.title))
  await checkPage(page, 'robots-captcha')
  await page.keyboard.type('k7m2')
  await page.keyboard.press('Enter')
  assert.equal(await answered, 'k7m2')
  await page.getByRole('heading', { name: '已全部应答' }).waitFor()
  await page.keyboard.press('Escape')

  await keepPicture(task.id, png)
  const change = { file: 'words.yaml', line: 8, text: '查询: [检索, 筛选]', is_new: false }
  const lack = { name: '查询', sort: '按钮', line: 2, page: '信贷系统', stops: true, change }
  const lacking = [{ ...lack, words: ['筛选', '另存表格'], likely: '筛选' }]
  await stopTask(task.id, 2, '页面上没有“查询”', { lacking })
  const stopped = page.getByRole('listitem').filter({ hasText: '已停止：页面上没有“查询”' })
  await stopped.getByRole('link').first().click()
  await page.getByRole('heading', { name: /已停止，待人工处理/ }).waitFor()
  await page.getByText('系统更改了名称').waitFor()
  const names = page.getByRole('region', { name: '页面上未找到 1 个名称' })
  assert.match(await names.innerText(), /最接近的是“筛选”.*第 8 行修改为\s*查询: \[检索, 筛选\]/s)
  await checkPage(page, 'robot-stopped')
  const place = page.getByRole('link', { name: /yaml 第 2 行$/ })
  await place.click()
  await page.locator('.marked', { hasText: '说明:' }).waitFor()
  await checkPage(page, 'robot-flow')
  await page.goBack()
  await page.getByRole('button', { name: '重新开始' }).click()
  await page.getByRole('heading', { name: /已停止/ }).waitFor({ state: 'detached' })
})

/** What the page of robots is told, with this instead. */
const playRobots = (page, changes) =>
  page.route(/\/api\/robots$/, async (route) => {
    const answer = await route.fetch()
    await route.fulfill({ json: { ...(await answer.json()), ...changes() } })
  })
const AT = '2026-12-22T08:00:00.000+08:00'
const questionOf = (id) => {
  const task = { id, system: '信贷台账', contract_no: `LS${id}` }
  return { id, text: `第${id}张图里是什么`, has_picture: true, asked: AT, until: AT, task }
}
test('an answer goes to the picture that it was typed for, whatever others do', async () => {
  const page = await open('/robots')
  const png = await page.screenshot({ clip: { x: 0, y: 0, width: 160, height: 60 } })
  const sent = []
  let questions = [questionOf(1), questionOf(2)]
  await playRobots(page, () => ({ questions }))
  await page.route(/\/robots\/questions\/\d+$/, (route) =>
    route.fulfill({ contentType: 'image/png', body: png }),
  )
  await page.route(/\/robots\/reply$/, (route) => {
    sent.push(route.request().postDataJSON())
    const json = { code: 'GZ_MISSING', detail: '已有人应答，或机器人已停止等待' }
    return sent.length === 2 ? route.fulfill({ json: {} }) : route.fulfill({ status: 404, json })
  })
  const asked = (name) => page.getByRole('dialog', { name, exact: true })
  await page.goto(`${BANK}/robots?answer=1`)
  const field = asked('第1张图里是什么').getByRole('textbox')
  await field.fill('k7')
  await page.getByRole('button', { name: '放大：第1张图里是什么' }).click()
  await page.locator('dialog dialog').getByRole('button', { name: '关闭' }).press('Enter')
  questions = [questionOf(2), questionOf(3)]
  await asked('第1张图里是什么').getByText('已有人应答，或机器人已停止等待').waitFor()
  await checkPage(page, 'robots-answered-by-others')
  assert.equal(await field.inputValue(), 'k7')
  assert.deepEqual(sent, [], 'closing the picture sends nothing')
  await field.press('Enter')
  await asked('第2张图里是什么').getByRole('alert').getByText('上一问题').waitFor()
  for (const id of [2, 3]) {
    await asked(`第${id}张图里是什么`).getByRole('textbox').fill(`m${id}`)
    await page.keyboard.press('Enter')
  }
  await asked('该问题已无需应答').getByRole('alert').waitFor()
  assert.deepEqual(
    sent.map(({ question, answer }) => [question, answer]),
    [
      [1, 'k7'],
      [2, 'm2'],
      [3, 'm3'],
    ],
  )
})

test('who is signed out reads it in the title, and his page asks once', async () => {
  const page = await open('/intake')
  await page.clock.install()
  let asked = 0
  const end = { status: 401, json: { code: 'GZ_DENIED', detail: '请登录' } }
  await page.route(/\/api\/robots(\/waiting)?$/, (route) => {
    asked += /robots$/.test(route.request().url())
    return route.fulfill(end)
  })
  await page.getByRole('link', { name: /^RPA 机器人/ }).click()
  await page.getByRole('heading', { name: '请重新登录' }).waitFor()
  await page.clock.runFor(60_000)
  await page.waitForFunction(() => /^请重新登录 - /.test(document.title))
  assert.equal(asked, 1)
  await page.unrouteAll()
  await signIn(page, 'yu')
  await page.getByRole('heading', { name: '采集任务', exact: true }).waitFor()
  await page.waitForFunction(() => !/登录/.test(document.title))
})

test('what robots can do says how it went, and shows no secret', async () => {
  const page = await open('/robots/flows')
  await page.getByRole('heading', { name: /^机器人共有 \d+ 个流程/ }).waitFor()
  const { flows } = (await ask(page, 'robots/flows')).body
  const filing = flows.find((flow) => flow.purpose === '立案')
  assert.ok(filing.permission.document)
  assert.deepEqual(Object.keys(filing.accounts[0]).sort(), ['name', 'robot'])
  await checkPage(page, 'robot-flows')
})

test('a sub-branch sees the work for its own loans alone', async () => {
  const house = await open('/robots')
  const task = await doneTask(house)
  const { loans, suits } = (await ask(house, 'suits')).body
  const of = [...loans, ...suits].find((row) => row.contract_no === task.contract_no)
  const other = [...loans, ...suits].find((row) => row.sub_branch !== of.sub_branch)

  const own = await open('/robots', 1440, officerOf(of.sub_branch))
  await own.getByRole('heading', { name: '采集任务', exact: true }).waitFor()
  assert.equal((await ask(own, `robots/tasks/${task.id}`)).status, 200)
  const page = await open('/robots', 1440, officerOf(other.sub_branch))
  await page.getByRole('heading', { name: '采集任务', exact: true }).waitFor()
  for (const path of [`tasks/${task.id}`, `pictures/${task.picture}`])
    assert.equal((await ask(page, `robots/${path}`)).status, 404, path)
  await collect(page, task.contract_no)
  await page.getByText('不是本支行的逾期贷款').waitFor()
})

/** The credit code of a loan's borrower, as the core system has it. */
const creditCodeOf = (contract) => {
  const days = readdirSync(`${FOLDER}/overdue`).filter((name) => /^[\d-]+$/.test(name))
  const files = days.flatMap((day) =>
    readdirSync(`${FOLDER}/overdue/${day}`)
      .filter((name) => name.startsWith('party'))
      .map((name) => `${FOLDER}/overdue/${day}/${name}`),
  )
  const rows = files.flatMap((file) => readFileSync(file, 'latin1').split('\n'))
  return rows.find((row) => row.includes(`|${contract}|`)).match(/\|(9\d[0-9A-Z]{16})\|/)[1]
}
test('a scan that nobody had fixed is confirmed beside its picture, and the suit has it', async () => {
  const page = await open('/robots/recognitions')
  const paper = await until(page, 'recognitions', ({ recognitions }) =>
    recognitions.find(({ state, kind }) => state === 'open' && kind === 'licence'),
  )
  const loanOf = ({ loans }) => loans.find((loan) => loan.contract_no === paper.contract_no)
  await until(page, 'suits', (list) => loanOf(list).reason === '有扫描件待确认')
  await page.goto(`${BANK}/robots/recognitions/${paper.id}`)
  const field = page.getByRole('textbox', { name: '信用代码' })
  await field.waitFor()
  assert.ok(await field.evaluate((at) => at === document.activeElement), 'the doubt comes first')
  await page.getByRole('img', { name: '放大：信用代码' }).waitFor()
  await checkPage(page, 'recognition')
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'recognition-390')
  await page.setViewportSize({ width: 1440, height: 900 })

  const code = creditCodeOf(paper.contract_no)
  const shown = async () => (await ask(page, `recognitions/${paper.id}`)).body
  const asIs = page.getByRole('button', { name: '与原件一致，按原样存证' })
  await page.locator('button:enabled', { hasText: '不予采用' }).waitFor()
  await field.fill(code.slice(0, -1) + (code.endsWith('1') ? '2' : '1'))
  for (let n = (await shown()).fields.length; n > 0; n--) await page.keyboard.press('Enter')
  await page.getByRole('alert').getByText('信用代码未通过校验').waitFor()
  await page.keyboard.press('Enter')
  await page.locator('button:enabled', { hasText: '按原样' }).waitFor()
  assert.ok(
    await page.getByRole('button', { name: '确认无误并存证' }).isDisabled(),
    'never says 「确认无误并存证」: a credit code whose check digit is wrong',
  )
  assert.equal(await page.getByText('秒后发出').count(), 0)
  await checkPage(page, 'recognition-fails')
  await sendNow(page, () => asIs.click())
  await page.getByRole('heading', { name: '暂无待确认的材料' }).waitFor()
  await until(page, 'suits', (list) => loanOf(list).reason === '扫描件的号码可能识别有误')

  // It was not so on the paper after all.
  await page.getByLabel('合同编号').fill(paper.contract_no)
  await page.keyboard.press('Enter')
  await page.waitForURL(/contract=/)
  await page.locator(`a[href$="/recognitions/${paper.id}"]`).click()
  await page.getByText('信用代码未通过校验，于雅静已按原样确认').waitFor()
  const wrong = (await shown()).record
  await page.getByRole('button', { name: '更正' }).click()
  await page.getByRole('img', { name: '放大：信用代码' }).waitFor()
  await field.fill(code)
  const mend = page.getByRole('button', { name: '更正并重新存证' })
  await mend.click()
  await page.getByRole('alert').getByText('请填写更正原因').waitFor()
  await page.getByLabel('更正原因').fill('最后一位认错了')
  await checkPage(page, 'recognition-mend')
  await sendNow(page, () => mend.click())
  await page.getByText('已更正：最后一位认错了').waitFor()
  const { record } = await shown()
  assert.notEqual(record, wrong)

  // The loan lacked what stands on the licence, and the licence itself.
  const { id } = await until(
    page,
    'suits',
    (list) => loanOf(list).result !== 'stop' && loanOf(list),
  )
  await page.goto(`${BANK}/suits/${id}?view=collected`)
  const row = page.getByRole('row', { name: /^类型 有限责任公司/ })
  await row.getByText(record).waitFor()
  await checkPage(page, 'suit-collected')
  const { reference } = bankCase('yu', 'draft', paper.contract_no).drafts[0]
  await page.goto(`${BANK}/suits/${reference}?view=evidence`)
  await page.getByText('营业执照').first().waitFor()
  const { evidence } = (await ask(page, `suits/${reference}`)).body
  assert.equal(evidence.find((item) => item.kind === 'identity').id, record)
  bankCase('feng', 'drop', reference, '--reason', '试用')
})

const PAPER = { contract_no: 'LS1', name: '1.jpg', kind: 'licence', label: '营业执照', pages: [] }
const READ = { source: '影像平台', at: '2026-12-22T08:00:00+08:00', state: 'open', confidence: 60 }
const NOBODY = { doubts: 1, why: '', record: '', person: '', next: null }
const FIELD = {
  name: '名称',
  label: '名称',
  place: '',
  confidence: 60,
  page: 1,
  box: [0, 0, 9, 9],
  check: '请核对',
}
const paperOf = (id) => {
  const fields = [{ ...FIELD, text: `第${id}厂` }]
  return { id, ...PAPER, ...READ, ...NOBODY, fields }
}
const passChecks = (page) =>
  page.route(/\/api\/recognitions\/check$/, (route) =>
    route.fulfill({ json: { faults: [], doubt: '', next: null } }),
  )
/** Papers that come as slowly as on a busy day: what the page sends about them. */
const playPapers = async (page) => {
  const sent = []
  await passChecks(page)
  await page.route(/\/api\/recognitions$/, (route) => {
    const left = [1, 2, 3, 4, 5].filter((id) => !sent.some((one) => one.id === id))
    const recognitions = left.map(paperOf)
    return route.fulfill({ json: { open: left.length, reading: 0, halt: '', recognitions } })
  })
  await page.route(/\/api\/recognitions\/\d+$/, async (route) => {
    await new Promise((done) => setTimeout(done, 300))
    await route.fulfill({ json: paperOf(Number(route.request().url().split('/').pop())) })
  })
  await page.route(/\/api\/recognitions\/(confirm|drop)$/, (route) => {
    sent.push(route.request().postDataJSON())
    return route.fulfill({ json: { evidence: '1', next: null } })
  })
  return sent
}
test('a held Enter or a double click decides one paper, which can be taken back', async () => {
  const page = await open('/robots')
  const sent = await playPapers(page)
  await stopClock(page)
  await page.goto(`${BANK}/robots/recognitions/1`)
  const field = page.getByRole('textbox', { name: '名称' })
  const drop = page.getByRole('button', { name: '不予采用' })
  const untilShown = async (text) => {
    await waitUntil(async () => (await field.inputValue()) === text)
    await page.clock.runFor(800) // the glance before which nothing is decided
  }
  await untilShown('第1厂')
  await field.fill('改过的厂')
  await page.keyboard.down('Enter')
  await untilShown('第2厂')
  for (let i = 0; i < 30; i++) await page.keyboard.down('Enter') // still held
  await page.keyboard.up('Enter')
  await field.dispatchEvent('keydown', { key: 'Enter', keyCode: 229 }) // of an input method
  await drop.dblclick()
  await untilShown('第3厂')
  assert.equal(await heldActs(page).getByRole('button').count(), 2)
  assert.deepEqual(sent, [])

  await heldActs(page).getByRole('button').last().click()
  await untilShown('改过的厂')
  await page.keyboard.press('Enter')
  await untilShown('第3厂')
  await page.keyboard.press('Enter')
  await untilShown('第4厂')
  await page.keyboard.press('Alt+z')
  await untilShown('第3厂')
  assert.ok(!JSON.stringify(await page.evaluate(() => ({ ...localStorage }))).includes('改过的厂'))
  await page.clock.runFor(10_000)
  await until(page, 'session', () => sent.length === 2)
  assert.deepEqual(
    sent.sort((a, b) => a.id - b.id),
    [
      { id: 1, fields: { 名称: '改过的厂' } },
      { id: 2, reason: '立案无需该材料' },
    ],
  )
})

test('a second paper on the sheet has a heading and fields of its own', async () => {
  const page = await open('/robots')
  const sent = await playPapers(page)
  const paper = {
    ...paperOf(1),
    why: '第1页第2份是保证人乙厂的营业执照。',
    remarks: [{ text: '仅用于<b>贷款', page: 1 }],
  }
  paper.fields.push({ ...FIELD, name: '名称（第1页第2份）', place: '第1页第2份', text: '乙厂' })
  await page.route(/\/api\/recognitions\/1$/, (route) => route.fulfill({ json: paper }))
  await page.goto(`${BANK}/robots/recognitions/1`)
  await page.getByText(paper.why).waitFor()
  assert.deepEqual(await page.locator('form h2').allInnerTexts(), ['第1页第2份'])
  await page.getByText('第 1 页另有文字“仅用于<b>贷款”').waitFor()
  await page.getByRole('textbox', { name: '名称（第1页第2份）' }).fill('丙厂')
  await checkPage(page, 'recognition-second')
  await sendNow(page, () => page.getByRole('button', { name: '确认无误并存证' }).click())
  await until(page, 'session', () => sent.length === 1)
  assert.deepEqual(sent, [{ id: 1, fields: { '名称（第1页第2份）': '丙厂' } }])
})

test('Enter confirms once every doubt was looked at; another kind of paper is read anew', async () => {
  const page = await open('/robots')
  const sent = []
  const fields = ['名称', '住所', '信用代码'].map((name) => ({
    ...FIELD,
    name,
    label: name,
    text: name,
  }))
  let paper = { ...paperOf(1), fields }
  await passChecks(page)
  await page.route(/\/api\/recognitions\/1$/, (route) => route.fulfill({ json: paper }))
  await page.route(/\/api\/recognitions\/confirm$/, (route) => {
    sent.push(route.request().postDataJSON())
    paper = { ...paper, state: sent.length === 1 ? 'waiting' : 'recorded', record: '77' }
    return route.fulfill({ json: { evidence: '', next: null } })
  })
  await page.goto(`${BANK}/robots/recognitions/1`)
  await page.getByLabel('材料类型有误，改为').press('ArrowDown')
  await page.getByLabel('材料类型有误，改为').selectOption('合同')
  await page.locator('button:enabled', { hasText: '重新识别' }).click()
  await page.getByRole('heading', { name: '正在重新识别' }).waitFor()
  await checkPage(page, 'recognition-again')
  paper = { ...paper, state: 'open', kind: 'contract', label: '合同' }

  await page.getByRole('heading', { name: '合同：3 项需对照图片核对' }).waitFor()
  await page.locator('button:enabled', { hasText: '不予采用' }).waitFor()
  await page.getByRole('textbox', { name: '信用代码' }).click()
  await page.keyboard.press('Enter')
  const missed = page.getByRole('textbox', { name: '住所' })
  assert.ok(await missed.evaluate((at) => at === document.activeElement), 'a doubt above')
  assert.deepEqual(sent, [{ id: 1, kind: 'contract' }])
  await page.getByText('已是最后一处').waitFor()
  await sendNow(page, async () => {
    await page.keyboard.press('Enter')
    await page.waitForURL((url) => !url.pathname.endsWith('/1'))
  })
  await page.goBack()
  await page.getByRole('heading', { name: '合同：已存证' }).waitFor()
  await checkPage(page, 'recognition-recorded')
  assert.deepEqual(sent.slice(1), [{ id: 1, fields: {} }])
})

for (const path of ['', '/flows', '/recognitions'])
  test(`/robots${path} fits 390 px`, async () => {
    const page = await open(`/robots${path}`, 390)
    await page.locator('main .panel').first().waitFor()
    await checkPage(page, `robots${path.replace('/', '-')}-390`)
  })

test('loans are handed to robots from the list of suits, which says what came of it', async () => {
  const page = await open('/suits?view=loans')
  const isOpen = ({ state, n }) => n && ['waiting', 'running', 'asks'].includes(state)
  await until(page, 'robots', ({ counts }) => !counts.some(isOpen))
  const row = page.locator('tbody tr', { has: page.locator('input[type=checkbox]') }).first()
  const contract = await row.locator('td.name .note').first().innerText()
  const leased = leaseTask()
  const hand = async () => {
    await row.locator('input').check()
    const bar = page.getByRole('region', { name: '批量操作' })
    await bar.getByRole('button', { name: '发起机器人采集' }).click()
  }
  await hand()
  const said = page.getByRole('region', { name: '发起机器人采集' })
  await said.getByText('1 份合同已提交机器人采集').waitFor()
  await checkPage(page, 'suits-collect')
  const task = await leased
  const { id } = (await ask(page, 'suits')).body.loans.find((l) => l.contract_no === contract)
  const isCollecting = ({ findings }) => findings?.some(({ words }) => words.includes('仍在采集'))
  await until(page, `loans/${id}`, isCollecting) // screened anew, though no record has come
  await hand() // the bar is there again, without closing what it said
  await said.getByText('该合同已在机器人处理中').waitFor()
  await said.getByRole('link', { name: '查看采集任务' }).click()
  await page.getByRole('cell', { name: contract }).first().waitFor()
  await stopTask(task.id, 2, '页面上没有“查询”')
})

test('work may be put off till the evening', async () => {
  const page = await open('/robots')
  const { loans } = (await ask(page, 'suits')).body
  const contract = loans.at(-1).contract_no
  const hour = (new Date().getUTCHours() + 8) % 24
  const tomorrow = hour < 23 ? '明天 ' : '(明天 )?' // Midnight may pass meanwhile.
  const from = hour < 20 ? '22:00' : `${tomorrow}18:00` // hours away
  await page.clock.setFixedTime('2026-12-21T18:05:00+08:00')
  await page.getByRole('button', { name: '发起机器人采集' }).click()
  await page.getByRole('textbox', { name: '合同编号，每行一个' }).fill(contract)
  const hours = await page.getByLabel('执行时间').locator('option').allInnerTexts()
  assert.deepEqual(hours, ['立即执行', '明天 18:00 起', '20:00 起', '22:00 起'])
  await page.getByLabel('执行时间').selectOption(from.slice(-5))
  await page.getByRole('button', { name: '采集 1 份合同' }).click()
  await page.getByText(new RegExp(`1 份合同已提交机器人采集，${from} 起执行`)).waitFor()
  await checkPage(page, 'robots-ask-evening')
  await page.keyboard.press('Escape')
  const row = page.getByRole('row').filter({ hasText: contract }).first()
  await row.getByText(new RegExp(`${from} 起执行`)).waitFor()
})

/** A sub-branch that has lent nothing of it is not told that there is no robot. */
const othersSeeHimBusy = async (page, task) => {
  const { contract_no } = (await ask(page, `robots/tasks/${task.id}`)).body.task
  const { loans, suits } = (await ask(page, 'suits')).body
  const of = [...loans, ...suits].find((row) => row.contract_no === contract_no)
  const other = [...loans, ...suits].find((row) => row.sub_branch !== of.sub_branch)
  const theirs = await open('/robots', 1440, officerOf(other.sub_branch))
  const robot = theirs.getByRole('article').filter({ hasText: '测试' })
  await robot.getByText('1 个浏览器正在处理其他支行的任务').waitFor()
  await theirs.setViewportSize({ width: 390, height: 844 })
  await checkPage(theirs, 'robots-elsewhere-390')
  assert.equal(await theirs.getByText('任务无机器人领取').count(), 0)
  const { flows } = (await ask(theirs, 'robots/flows')).body
  for (const { last, week } of flows) assert.equal(!last, !week.done && !week.stopped)
}
test('all work can be stopped: each robot hears it at its next step', async () => {
  const page = await open('/suits')
  await page.waitForSelector('main table')
  const contracts = await someContracts(page)
  await page.goto(`${BANK}/robots`)
  const leased = leaseTask()
  await collect(page, contracts.join(' '))
  const task = await leased
  await page.keyboard.press('Escape')
  await othersSeeHimBusy(page, task)
  await page.getByRole('button', { name: '全部停止' }).click()
  await page.getByRole('button', { name: /^停止 \d+ 项$/ }).click()
  await untilStopped(task.id)
  const { counts } = (await ask(page, 'robots')).body
  assert.equal(counts.find((count) => count.state === 'waiting').n, 0)
})

test('loans whose work was stopped are collected anew, and nothing of robots holds them up', async () => {
  const page = await open('/suits')
  await page.waitForSelector('main table')
  const contracts = await someContracts(page)
  await page.goto(`${BANK}/robots`)
  await collect(page, contracts.join(' '))
  await until(page, 'suits', (now) =>
    now.loans.every((loan) => !/RPA 机器人/.test(loan.reason ?? '')),
  )
})
