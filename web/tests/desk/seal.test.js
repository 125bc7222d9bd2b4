// Papers are sealed before they go: by the signing service, whose answers are not believed, or on
// paper. The last tests start the bank anew, without a service.
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { json } from 'node:stream/consumers'
import { after, before, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { approveAnew, bankCase, clerkOf } from '../cases.js'
import { until as waitUntil } from '../wait.js'
import * as world from '../world.js'

const { BANK, COURT, FOLDER, checkPage, passwordOf } = world
const { GUZHENG, SHOTS, WORLD, GUZHENG_SOAK } = process.env
const SOCKET = `${FOLDER}/bank/bank.sock`
// OCR runs at a low priority, so it gets little processor time beside other tests.
const later = { timeout: 600_000 }
const run = (program, ...args) => execFileSync(program, args, { encoding: 'utf8' })

const until = (ask) => waitUntil(ask, ask, later.timeout)
/** What a page would ask, as this person: JSON, or the bytes. */
const callerAt = async (site, user) => {
  const body = JSON.stringify({ user, password: passwordOf(user) })
  const session = await fetch(`${site}/api/session`, { method: 'POST', body })
  const Cookie = session.headers.get('Set-Cookie').split(';')[0]
  const headers = { Cookie, 'X-Csrf-Token': (await session.json()).csrf }
  return async (path, said) => {
    const how = said && { method: 'POST', body: JSON.stringify(said) }
    const answer = await fetch(`${site}/api/${path}`, { headers, ...how })
    const isJson = answer.headers.get('Content-Type').includes('json')
    return isJson ? answer.json() : Buffer.from(await answer.arrayBuffer())
  }
}
const saved = (name, content) => {
  writeFileSync(`${SHOTS ?? FOLDER}/${name}`, content)
  return `${SHOTS ?? FOLDER}/${name}`
}
/** Poppler's verdict, which shares no code with ours. */
const assertSigned = (name, pdf) => {
  const { stdout } = spawnSync('pdfsig', [saved(name, pdf)], { encoding: 'utf8' })
  assert.match(stdout, /云汀分行（样章）[^]*Total document signed[^]*Signature is Valid/, name)
}

let browser, page, yu
/** At the court that has a site; the others by their numbers. */
let onSite, suits
const sealsOf = async (reference) => (await yu(`seals/${reference}`)).suits[0]
const statesOf = async (reference) =>
  Object.fromEntries((await sealsOf(reference)).papers.map((p) => [p.name, p.state]))
const file = (reference) => yu('filings/site', { references: [reference] })
const filed = (reference, n = 1) =>
  until(async () => {
    const filings = bankCase('yu', 'status', reference).suits[0]?.filings ?? []
    return filings[n - 1]?.state === 'filed' && filings[0].status
  })
/** The newest papers with this title that the court has, as its clerk opens them. */
const courtsCopy = async (reference, title, n = 1) => {
  const { court } = await filed(reference, n)
  clerkOf(court, 'list')
  const clerk = await callerAt(COURT, `clerk-${court.slice(1)}`)
  const at = `filings/ccb.sd/${reference}`
  const found = []
  JSON.stringify(await clerk(at), (_, v) => (v?.sm3 && v.name?.includes(title) && found.push(v), v))
  return Promise.all([...new Set(found.map((f) => f.sm3))].map((s) => clerk(`${at}/files/${s}`)))
}
const behave = (...faults) =>
  writeFileSync(`${FOLDER}/seal.json`, JSON.stringify({ faults }), { flush: true })
const press = (name, within = page) => within.getByRole('button', { name, exact: true }).click()
const row = (reference) => page.locator('tr', { has: page.locator(`[href$="${reference}"]`) })

const SCANNER = fileURLToPath(new URL('../../../tests/web/desk_seal.py', import.meta.url))
/** Prints as the page's link does. Sheets as the scanner takes them, from a page's number by its
 * suit's place and its paper's name. */
const scanOf = async (name, references, sheets) => {
  const printed = saved('printed.pdf', await yu(`seal-prints?references=${references}`))
  const pages = []
  for (const [i, reference] of references.entries()) {
    const open = async () => (await sealsOf(reference)).papers.filter((p) => p.state === 'open')
    await until(async () => (await open()).every((p) => p.pages))
    for (const p of await open()) pages.push(...Array(p.pages).fill(`${i} ${p.name}`))
  }
  const wanted = sheets((place) => pages.lastIndexOf(place) + 1, pages.length)
  run(SCANNER, printed, `${SHOTS ?? FOLDER}/${name}`, ...wanted.map(String))
  return `${SHOTS ?? FOLDER}/${name}`
}

const startAnew = async (...lines) => {
  const config = `${FOLDER}/bank/config.yaml`
  const kept = readFileSync(config, 'utf8').replace(/^(seal_\w+|recognition):.*\n/gm, '')
  writeFileSync(config, kept + lines.map((line) => `${line}\n`).join(''))
  await page.goto('about:blank')
  process.kill(Number(WORLD), 'SIGUSR1')
  await until(() => existsSync(`${FOLDER}/started`))
  rmSync(`${FOLDER}/started`)
  yu = await until(() => callerAt(BANK, 'yu').catch(() => undefined))
}
const approve = (reference) => bankCase('feng', 'approve', reference, '--confirm')

before(async () => {
  browser = await world.openBrowser()
  bankCase('yu', 'list') // which looks at all loans that are due
  yu = await callerAt(BANK, 'yu')
  const loans = (await yu('suits')).loans.filter((loan) => !loan.stops)
  const isOnSite = (loan) => loan.sub_branch === '白鹭支行'
  const chosen = [loans.find(isOnSite), ...loans.filter((loan) => !isOnSite(loan)).slice(0, 4)]
  const { drafts } = await yu('drafts', { loans: chosen.map((loan) => loan.id) })
  ;[onSite, ...suits] = chosen.map((loan) => drafts.find((d) => d.id === loan.id).reference)
  page = await world.openPage(browser, `${BANK}/seals`)
  await world.signIn(page, 'yu')
})
after(() => world.closeBrowser(browser))

test('only what is approved is sealed, by an officer, and a wrong answer seals nothing', async () => {
  const [reference] = suits
  const seal = async (who = yu) => {
    const answer = await who('seals', { act: 'seal', references: [reference] })
    return answer.detail ?? answer.refused[0]?.why
  }
  assert.match(await seal(), /批准后方可盖章/)
  const { 'complaint.pdf': complaint, 'interest.pdf': interest } = await statesOf(reference)
  assert.deepEqual([complaint, interest], ['later', 'none'])
  approve(reference)
  assert.match(await seal(await callerAt(BANK, 'feng')), /盖章由经办办理/)
  for (const [fault, says] of Object.entries({
    drop: /无法连接签章服务/,
    error: /拒绝盖章（答复 500）/,
    unsigned: /无电子签名/,
    broken: /核验不通过/,
    untrusted: /不是本行信任的/,
    stranger: /不属于原告/,
    union: /不属于原告/,
    altered: /与送签的文书不一致/,
    covering: /遮挡正文/,
  })) {
    behave({ do: fault })
    assert.match(await seal(), says)
  }
  behave({ do: 'error', at: '证据清单' }) // after the complaint has had its seal
  assert.match((await file(reference)).refused[0].why, /本案未盖章/)
  assert.ok(
    !Object.values(await statesOf(reference)).includes('sealed'),
    'never says 「已盖章」: the service has sealed one paper of the suit, and failed at the next',
  )
  assert.deepEqual(bankCase('yu', 'status').suits, [])
  behave()
  assert.equal((await yu(`suits/${reference}/check`, {})).result, 'ready')
})

test('a pile is parted, and a person sees only what is doubtful', async () => {
  const [a, b] = suits
  approve(b)
  await page.goto(`${BANK}/seals`)
  await page.getByRole('heading', { name: '2 件材料待盖章' }).waitFor()
  await page.getByRole('button', { name: '打印盖章' }).click()
  const printed = await page.getByRole('link', { name: '打印全部' }).getAttribute('href')
  const order = printed.split('=')[1].split(',')
  const [first, second] = order
  assert.deepEqual([...order].sort(), [a, b].sort())
  const upload = page.getByLabel('整叠扫描为一个文件')
  await upload.setInputFiles(saved('none.pdf', 'no scan'))
  await page.getByText('文件不是扫描件').waitFor()

  // Both suits have the same 送达地址确认书: it goes to that of its neighbour.
  const pile = await scanOf('pile.pdf', order, (at) => [
    `${at('1 service-address.pdf')}^`,
    `${at('1 authority.pdf')}-`,
    `${at('0 authority.pdf')}!`,
  ])
  const taken = page.waitForResponse((answer) => answer.request().method() === 'POST')
  await upload.setInputFiles(pile)
  await taken
  assert.match((await file(first)).refused[0].why, /扫描件仍在识别中/)
  await page.getByRole('heading', { name: '2 件待人工确认' }).waitFor(later)
  const doubt = (reference, says) => row(reference).locator('li', { hasText: says })
  await doubt(first, '授权委托书的文字与批准的版本不一致：多出“58000”').waitFor()
  await doubt(first, '缺少起诉状、证据清单、送达地址确认书').waitFor()
  assert.equal(await doubt(first, '缺少起诉状').getByText('人工确认已盖章').count(), 0)
  assert.equal((await statesOf(second))['service-address.pdf'], 'sealed')
  await checkPage(page, 'seals-doubts')
  if (SHOTS) {
    await page.setViewportSize({ width: 1024, height: 900 })
    await checkPage(page, 'seals-doubts-1024')
    await page.setViewportSize({ width: 1440, height: 900 })
  }

  const stale = { act: 'vouch', references: [second], paper: 'authority.pdf', seen: 1 }
  assert.match((await yu('seals', stale)).detail, /已被替换/)
  const unseen = doubt(second, '授权委托书未检出印章')
  await press('人工确认已盖章', unseen)
  await press('人工确认已盖章', unseen)
  await unseen.waitFor({ state: 'detached' })

  const differing = doubt(first, '与批准的版本不一致')
  await press('补扫所列页面', differing)
  const again = await scanOf('again.jpg', [first], (at) => [at('0 authority.pdf')])
  await differing.getByLabel('扫描件', { exact: true }).setInputFiles(again)
  await press('补扫所列页面', differing)
  await until(async () => (await statesOf(first))['authority.pdf'] === 'sealed')
})

test('all that wait get the electronic seal in one act, and the court has these files', async () => {
  const [a, b] = suits
  const stamped = await yu(`seals/${a}/authority.pdf`)
  approve(onSite) // which is sealed and held back
  assert.equal(bankCase('yu', 'seal', onSite).unsealed, 0)
  await page.reload()
  await page.getByRole('button', { name: '电子印章' }).click()
  await press('盖章并提交法院（2 件）')
  const sent = page.waitForResponse('**/api/filings/site', later)
  if (SHOTS) await checkPage(page, 'seals-electronic')
  await world.sendNow(page, () => press('盖章并提交法院（2 件）'))
  assert.deepEqual((await (await sent).json()).refused, [])
  assert.equal((await sealsOf(onSite)).is_filed, false)
  await page.getByRole('heading', { name: '已全部盖章' }).waitFor(later)
  for (const [i, title] of ['起诉状', '证据清单', '负责人身份证明书'].entries())
    assertSigned(`court-${i}.pdf`, (await courtsCopy(a, title))[0])
  assert.ok((await courtsCopy(a, '授权委托书')).some((pdf) => pdf.equals(stamped)))
  const { court } = await filed(b)
  clerkOf(court, 'list')
  clerkOf(court, 'accept', b)
})

test('a paper whose text is the same keeps its seal in the next version', async () => {
  const [reference] = suits
  const before = await yu(`seals/${reference}/head.pdf`)
  clerkOf((await filed(reference)).court, 'supplement', reference, '--reason', 'claims_unclear')
  await until(async () => (await filed(reference)).state === 'supplement_due')
  approveAnew(reference)
  const states = await statesOf(reference)
  assert.deepEqual([states['head.pdf'], states['evidence-list.pdf']], ['sealed', 'open'])
  const address = () => yu(`seals/${reference}/service-address.pdf`)
  const faulted = await address()
  const [act] = (await sealsOf(reference)).acts
  const paper = '送达地址确认书'
  assert.match(act.says, /负责人（签字）/)
  assert.ok(JSON.stringify(act.fields[0]).includes(paper))
  assert.deepEqual((await yu('seals', { act: act.key, ...act.with, paper })).refused, [])
  assert.ok(!faulted.equals(await address()))
  assert.equal((await sealsOf(reference)).acts.length, 2)
  assert.deepEqual((await file(reference)).refused, [])
  assert.ok(before.equals(await yu(`seals/${reference}/head.pdf`)))
  const lists = await courtsCopy(reference, '证据清单', 2)
  assert.equal(lists.length, 2)
  for (const list of lists) assertSigned('list.pdf', list)
})

test('a robot is given each signed paper by itself', async () => {
  const ask = (said) =>
    new Promise((done) => {
      const at = { socketPath: SOCKET, path: '/control/robots', method: 'POST' }
      request(at, (answer) => done(json(answer))).end(JSON.stringify({ robot: 'played', ...said }))
    })
  const robot = (...rest) => run(GUZHENG, 'robot', ...rest, '--by', 'test', '--socket', SOCKET)
  writeFileSync(`${FOLDER}/login`, `地址: ${COURT}/\n用户: r\n`, { mode: 0o600 })
  robot('account', '法院立案网站', 'r', '--account', `${FOLDER}/login`)
  const paper = ['--document', '函〔2026〕1号', '--every-day']
  robot('permission', '法院立案网站', ...paper, '--hours', '00:00-24:00', '--rate', '5000')
  const lists = async (who) => (await who('seals')).suits.some((s) => s.reference === onSite)
  assert.deepEqual([await lists(yu), await lists(await callerAt(BANK, 'cao'))], [true, false])
  assert.deepEqual((await file(onSite)).refused, [])
  const { task, papers } = await ask({ act: 'lease', browser: '1', version: '1' })
  const signed = []
  for (const number of papers) {
    const { name, content } = await ask({ act: 'paper', task: task.id, lease: task.lease, number })
    const pdf = Buffer.from(content, 'base64')
    if (!pdf.includes('/T (seal)')) continue
    assertSigned('site.pdf', pdf)
    signed.push(name.slice(0, -4))
  }
  const wanted = '起诉状 负责人身份证明书 授权委托书 授权委托书2 证据清单 送达地址确认书'
  assert.deepEqual(signed, wanted.split(' '))
})

test('a slow service is a refusal, and only the first suit waits for it', async () => {
  const kept = readFileSync(`${FOLDER}/bank/config.yaml`, 'utf8').match(/^seal_.*/gm)
  await startAnew(...kept, 'seal_within: 500ms')
  behave({ do: 'slow', seconds: 600 })
  for (const reference of suits.slice(2)) approve(reference)
  const { refused } = await yu('filings/site', { references: suits.slice(2) })
  assert.deepEqual(
    refused.map((one) => /响应超时/.test(one.why)),
    [true, true],
  )
})

test('where seals are asked for, nothing leaves without; a command brings a scan', async () => {
  const reference = suits[2]
  await startAnew('seal_required: true', ...(GUZHENG_SOAK ? [] : ['recognition: nowhere']))
  assert.match((await file(reference)).refused[0].why, /^起诉状、证据清单.*尚未盖章/)
  const scan = await scanOf('head.png', [reference], (at) => [at('0 head.pdf')])
  const bring = (paper) => {
    const how = ['--paper', paper, '--scan', scan, '--user', 'yu', '--socket', SOCKET]
    const said = { input: `${passwordOf('yu')}\n`, encoding: 'utf8' }
    const { status, stdout, stderr } = spawnSync(GUZHENG, ['case', 'seal', reference, ...how], said)
    return `${status} ${stdout}${stderr}`
  }
  assert.match(bring('起诉状'), /^1 .*扫描件为 1 页/)
  assert.match(bring('负责人身份证明书'), /^1 [^]*待盖章 {2}起诉状[^]*已盖章 {2}负责人身份证明书/)
  if (!GUZHENG_SOAK) return
  await page.goto(`${BANK}/seals?suit=${reference}`)
  const pile = await scanOf('whole.pdf', [reference], (_, n) =>
    Array.from({ length: n }, (__, i) => n - i),
  )
  await page.getByLabel('整叠扫描为一个文件').setInputFiles(pile)
  await page.getByRole('heading', { name: '已全部盖章' }).waitFor({ timeout: 500_000 })
  await world.sendNow(page, () => press('提交已盖章的 1 件'))
  const whole = await yu(`seals/${reference}/complaint.pdf`)
  saved('scanned.pdf', whole)
  assert.ok((await courtsCopy(reference, '起诉状'))[0].equals(whole))
})

test('without any of this a suit is filed as ever, and the scan answers the court', async () => {
  const reference = suits[3]
  await startAnew('recognition: nowhere')
  await page.goto(`${BANK}/filings`)
  await page.getByText(/^\d 件未盖章$/).waitFor()
  bankCase('yu', 'file', reference)
  clerkOf((await filed(reference)).court, 'list')
  const late = { act: 'vouch', references: [reference], paper: 'head.pdf' }
  assert.match((await yu('seals', late)).detail, /已提交法院/)
  clerkOf((await filed(reference)).court, 'supplement', reference, '--reason', 'signature_missing')
  await until(async () => (await sealsOf(reference)).waits)

  await page.goto(`${BANK}/suits/${reference}`)
  const seal = page.getByRole('group', { name: '盖章' })
  await seal.getByText('6 份文书未盖章').waitFor()
  const bring = async (scan) => {
    await press('上传盖章件', seal)
    await seal.getByRole('combobox', { name: '文书' }).press('Enter')
    await page.getByRole('option', { name: '起诉状' }).click()
    await seal.getByLabel('扫描件', { exact: true }).setInputFiles(scan)
    await press('上传盖章件', seal)
  }
  await bring(`${SHOTS ?? FOLDER}/head.png`)
  await seal.getByText('扫描件为 1 页。本机未启用图像识别').waitFor(later)
  // Nothing is read here, so the printed pages do for their scan.
  await bring(saved('complaint.pdf', await yu(`suits/${reference}/papers/complaint.pdf`)))
  const unread = seal.locator('li', { hasText: '起诉状未经系统核对' })
  await unread.waitFor(later)
  if (SHOTS) await checkPage(page, 'seals-suit')
  await press('人工确认已盖章', unread)
  await press('人工确认已盖章', unread)
  await seal.getByText('5 份文书未盖章').waitFor()
  assert.ok((await yu(`filings/${reference}`)).acts.includes('supplement'))
  assert.deepEqual((await file(reference)).refused, [])
  const scan = await yu(`seals/${reference}/complaint.pdf`)
  assert.ok((await courtsCopy(reference, '起诉状', 2)).some((pdf) => pdf.equals(scan)))
})
