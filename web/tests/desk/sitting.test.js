// Undefended cases go from their hearing to the bank's accepted operative parts and to their effect,
// and the pages count everybody's clicks and keys. Two further cases meet obstacles, wrong files and
// refusals. tests/web/test_sitting.py makes the cases, runs each PHASE, and adds up the counts.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { appendFileSync, readdirSync, readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import {
  BANK,
  COURT,
  FOLDER,
  checkPage,
  closeBrowser,
  openBrowser,
  openPage,
  signIn,
} from '../world.js'
import { typedByUsers } from '../screen_text.js'
import { heading, press } from './calls.js'

const CASES = Number(process.env.CASES)
const GUARANTORS = (CASES * 2) / 5
const FULL_SITTING = 50
const testIn = (phase, name, run) => phase === process.env.PHASE && test(name, run)
/** `growing` are the inputs that grow with the number of cases. */
const report = (fixed, growing = 0) => appendFileSync(`${FOLDER}/inputs`, `${fixed} ${growing}\n`)
/** The keys for 安然 in an input method: five letters and a space. */
const CLERK_KEYS = 6
/** The browser's own dialogues: saving the ZIP, and a click, Ctrl+A and Enter to choose the PDFs. */
const [SAVE_DIALOGUE, OPEN_DIALOGUE] = [1, 3]
let browser, judge

const enter = async (name, url = `${COURT}/cases`, password = process.env.PASSWORD) => {
  const page = await openPage(browser, url, 1366)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, name, password)
  await page.locator('dialog[open]').waitFor({ state: 'hidden' })
  return page
}
before(async () => {
  browser = await openBrowser()
  if (['hearing', 'effect'].includes(process.env.PHASE)) judge = await enter('judge')
})
after(() => closeBrowser(browser))

const sees = (page, text) => page.getByText(text).first().waitFor()
const stepNamed = (page, name) =>
  page.getByRole('navigation', { name: '步骤' }).getByRole('link', { name })
const next = () => press(judge, /^下一步/)
const chooseAll = async (page, count) => {
  await page.getByLabel('选择本页全部案件').check()
  await press(page, `批量办理 ${count} 件`)
}
/** Returns the ZIP's path. */
const download = async (count, what) => {
  const saved = judge.waitForEvent('download')
  await press(judge, `下载 ${count} 份${what}`)
  return (await saved).path()
}
const seal = (zip, way) => {
  const folder = `${FOLDER}/${way}`
  const cwd = fileURLToPath(new URL('../../../tests', import.meta.url))
  execFileSync('python3', ['-m', 'support.court.judgment_pdfs', zip, folder, way], { cwd })
  return readdirSync(folder)
    .filter((name) => name.endsWith('.pdf'))
    .map((name) => `${folder}/${name}`)
}
const upload = async (files) => {
  const chooser = judge.waitForEvent('filechooser')
  await press(judge, '选择判决书并登记')
  await (await chooser).setFiles(files)
}

const countInputs = async (page) => {
  const counted = { inputs: 0, typed: 0 }
  await page.exposeFunction('count', (what) => counted[what]++)
  const listen = () => {
    addEventListener('pointerdown', () => window.count('inputs'), true)
    addEventListener('keydown', () => window.count('inputs'), true)
    const isChoice = (at) => at.matches('[type=checkbox], [type=radio], [type=file]')
    addEventListener('input', ({ target }) => isChoice(target) || window.count('typed'), true)
  }
  await page.addInitScript(listen)
  await page.evaluate(listen)
  return counted
}

testIn('hearing', `${CASES} cases go from the hearing to served judgments`, async () => {
  const counted = await countInputs(judge)
  let growing = 0
  /** For the steps whose inputs grow with the number of cases. */
  const forEach = async (count, act) => {
    const start = counted.inputs
    for (let i = 0; i < count; i++) await act(i)
    growing += counted.inputs - start
  }
  await judge.getByRole('link', { name: `待判决 ${CASES}` }).click()
  await judge
    .getByText('人的出庭情况未登记')
    .nth(CASES - 1)
    .waitFor()
  assert.equal(await judge.getByRole('link', { name: '前往认定' }).count(), GUARANTORS)
  await checkPage(judge, 'sitting-list')
  await chooseAll(judge, CASES)

  await judge.getByRole('table', { name: '出庭情况' }).waitFor()
  await checkPage(judge, 'sitting-attendance')
  await press(judge, `登记出庭情况（${2 * CASES + GUARANTORS} 人）`)
  await stepNamed(judge, /登记出庭$/).waitFor()
  await next()

  await sees(judge, '保证期间')
  await checkPage(judge, 'sitting-findings')
  await forEach(GUARANTORS, async (i) => {
    if (i === 0) await judge.getByRole('button', { name: '认定承担连带责任' }).first().click()
    else await judge.locator('tbody .el-button:focus').press('Enter')
    const left = GUARANTORS - i - 1
    await stepNamed(judge, left ? `作出认定（${left} 件）` : /作出认定$/).waitFor()
  })
  await next()

  const signing = judge.getByRole('form', { name: '定稿' })
  await signing.getByLabel('书记员').click()
  await signing.getByLabel('书记员').fill('安然')
  await signing.getByLabel(/到庭$/).first().check()
  await signing.getByLabel('独任审理').check()
  const zip = await download(CASES, '定稿')
  assert.doesNotMatch(readFileSync(zip, 'utf8'), /草稿|请补充|＿|存证较晚|无法排除|结果为/)
  await checkPage(judge, 'sitting-drafts')
  await next()
  await upload(seal(zip, CASES === FULL_SITTING ? 'office' : 'printed'))
  await sees(judge, new RegExp(`^已登记 ${CASES} 份$`))
  await next()

  await forEach(CASES, async (i) => {
    await sees(judge, `待确认 ${CASES - i} 件`)
    await judge.getByRole('button', { name: '确认判项', disabled: false }).waitFor()
    assert.ok(await judge.getByRole('img', { name: /^裁判文书第/ }).isVisible())
    if (i === 1) await checkPage(judge, 'sitting-confirm')
    await judge.keyboard.press('y')
    if (i > 0) return
    await sees(judge, `待确认 ${CASES - 1} 件`)
    await judge.reload()
  })
  await sees(judge, '暂无待确认的判项')
  await next()

  await judge.getByRole('radio', { name: '电子' }).check()
  await press(judge, '填入全部')
  await checkPage(judge, 'sitting-service')
  await press(judge, `登记送达（${2 * CASES + GUARANTORS} 人）`)
  await heading(judge, `批量办理 ${CASES} 件，已办完 ${CASES} 件`)

  report(counted.inputs - growing + SAVE_DIALOGUE + OPEN_DIALOGUE + CLERK_KEYS, growing)
  assert.ok(growing >= CASES + GUARANTORS)
  assert.equal(counted.typed, 1)
  await next()
  await sees(judge, '无人上诉的')
  assert.ok(await judge.getByRole('button', { name: '确认生效（0 件）' }).isDisabled())
})

testIn('hearing', 'obstacles, wrong files and a changed figure are named', async () => {
  await judge.goto(`${COURT}/cases/judgments?stage=scheduled`)
  await chooseAll(judge, 2)
  await stepNamed(judge, '下载判决书').click()
  await sees(judge.getByRole('table', { name: '不能生成草稿的案件' }), '尚未认定')
  await press(judge, '修改履行期限和受理费交纳方式')
  await judge.getByLabel('履行天数').fill('15')
  await press(judge, '用于 1 件')
  await sees(judge, '生效后 15 日内')
  await judge.getByRole('button', { name: '下载 0 份定稿' }).waitFor()
  await judge.getByLabel('公告费').fill('260')
  await judge.getByRole('button', { name: '下载 1 份定稿' }).waitFor()
  const zip = await download(1, '草稿')
  assert.match(readFileSync(zip, 'utf8'), /未生成草稿的案件\.txt/)
  await checkPage(judge, 'sitting-obstacles')
  await next()

  await judge.getByLabel('代为或提前裁判的理由').fill('双方同意提前开庭')
  await upload(seal(zip, 'spoilt'))
  await sees(judge, /^已登记 1 份，9 份未登记$/)
  const reasons = {
    别案: '不在本批案件中',
    无案号: '文首未找到案号',
    扫描件: '扫描件无法识别',
    加密: '需要密码',
    残缺: '不完整',
    裁定书: '不是判决书',
    未定稿: '“草稿”',
    第二份: '已有另一份',
    文本: '不是 PDF',
  }
  for (const [name, reason] of Object.entries(reasons))
    await sees(judge.getByRole('row', { name: `-${name}.pdf` }), reason)
  await checkPage(judge, 'sitting-upload')
  await next()

  const form = judge.getByRole('form', { name: '确认判项' })
  const principal = form.getByLabel('本金', { exact: true })
  await judge.waitForFunction(() => document.querySelector('.sheet-pane')?.scrollTop > 0)
  await press(form, '修改判项')
  assert.equal(await principal.inputValue(), '12,345.00')
  assert.equal(await form.getByLabel('履行天数').inputValue(), '15')
  await principal.fill('20000')
  await sees(form, /文书写的是.*12,?345/)
  assert.equal(await form.getByText('判项与文书主文一致').count(), 0)
  await checkPage(judge, 'sitting-form')
  await form.getByLabel('未到期本金').fill('0') // The loan was declared due, and this is less.
  await press(form, /^确认判项/)
  await form.locator('[data-key="reason.principal"] input:focus').waitFor()
  await press(form, '放弃修改')
  await sees(form, '12,345.00 元')
  await form.getByLabel('未到期本金').fill('0')
  await form.getByRole('radio', { name: '没有', exact: true }).check()
  await press(form, /^确认判项/)
  await sees(judge, '暂无待确认的判项')
})

testIn(
  'hearing',
  "a clerk's refused service keeps its input, and the others are entered",
  async () => {
    const clerk = await enter('clerk')
    await clerk.goto(`${COURT}/cases/judgments?stage=judged`)
    await chooseAll(clerk, 1)
    assert.ok(await clerk.getByRole('button', { name: '填入全部' }).isDisabled())
    await clerk.getByRole('radio', { name: '邮寄' }).check()
    await press(clerk, '填入全部')
    assert.equal(await stepNamed(clerk, /\d\./).count(), 2)
    const row = clerk.getByRole('table', { name: '判决书送达' }).getByRole('row').last()
    // This defendant's complaint was published, so the common way has passed him over.
    assert.equal(await row.getByLabel(/的公告刊登日期$/).inputValue(), '')
    await row.getByLabel(/的送达方式$/).selectOption({ label: '邮寄' })
    await row.getByLabel(/的送达日期$/).fill('2020-01-06')
    await row.getByLabel(/的送达日期$/).blur()
    await press(clerk, '登记送达（2 人）')
    await sees(clerk, '已登记 1 人。1 人登记失败')
    await sees(row, '早于')
    assert.equal(await row.getByLabel(/的送达日期$/).inputValue(), '2020-01-06')
    await checkPage(clerk, 'sitting-refused')

    await clerk.getByRole('radio', { name: '公告' }).check()
    await press(clerk, '填入其他当事人')
    await row.getByLabel(/的公告刊登日期$/).waitFor()
    await press(clerk, '登记送达（1 人）')
    await sees(clerk, '1 人公告期未满，尚未送达')
    await sees(row, /刊登公告，.*期满/)
    assert.equal(await clerk.getByText('均已送达').count(), 0)
    await checkPage(clerk, 'sitting-published')
  },
)

testIn('bank', 'the full wins are accepted together, and the reduced one is not', async () => {
  typedByUsers('yu', 'feng')
  const officer = await enter('yu', `${BANK}/today`, process.env.OFFICER_PASSWORD)
  const accepting = await countInputs(officer)
  await officer.getByRole('link', { name: '批量办理' }).first().click()
  await sees(officer, '已办理 0 件，须逐件核对 1 件')
  await checkPage(officer, 'sitting-bank')
  await press(officer, `办理 ${CASES} 件`)
  await sees(officer, new RegExp(`^已办理 ${CASES} 件，须逐件核对 1 件$`))

  const reviewer = await enter('feng', `${BANK}/review`, process.env.REVIEWER_PASSWORD)
  const approving = await countInputs(reviewer)
  const approve = reviewer.getByRole('button', { name: `同意 ${CASES} 件不上诉` })
  await approve.click()
  await checkPage(reviewer, 'sitting-review')
  await reviewer.locator('main form button[type=submit]').click()
  await heading(reviewer, /^1 件待复核/)
  report(accepting.inputs + approving.inputs)
})

testIn('effect', 'the effects are confirmed together', async () => {
  const counted = await countInputs(judge)
  await judge.getByRole('link', { name: /^待判决/ }).click()
  await judge.getByRole('radio', { name: `待确认生效 ${CASES}` }).click()
  await sees(judge, '判项已确认，判决书已送达')
  await chooseAll(judge, CASES)
  await sees(judge, '生效，待确认')
  await checkPage(judge, 'sitting-effect')
  await press(judge, `确认生效（${CASES} 件）`)
  await heading(judge, `批量办理 ${CASES} 件，已办完 ${CASES} 件`)
  report(counted.inputs)
})

const tickEnforceable = async () => {
  typedByUsers('yu', 'feng')
  const officer = await enter('yu', `${BANK}/suits?view=judged`, process.env.OFFICER_PASSWORD)
  await officer.locator('td', { hasText: '待申请执行' }).first().waitFor()
  await officer.getByLabel('全选当前列出的案件').check()
  return officer
}

testIn('applications', 'approving applications together sends them to the court', async () => {
  const officer = await tickEnforceable()
  await press(officer, '起草执行申请书')
  await sees(officer, `已提交复核 ${CASES - 1} 件`)
  await sees(officer, '公告送达的日期或生效日过早')
  const reviewer = await enter('feng', `${BANK}/review/applications`, process.env.REVIEWER_PASSWORD)
  const warnings = reviewer.getByRole('region', { name: '待确认的提醒' })
  await warnings.waitFor()
  await reviewer.getByRole('table').getByRole('checkbox').first().uncheck()
  for (const box of await warnings.getByRole('checkbox').all()) await box.check()
  await press(reviewer, `批准 ${CASES - 2} 件`)
  await sees(reviewer, '批准后自动提交法院')
  await checkPage(reviewer, 'sitting-applications')
  await press(reviewer, `批准 ${CASES - 2} 件`)
  await sees(reviewer, `已批准 ${CASES - 2} 件`)
})

testIn('sending', 'an application that did not go by itself is sent from the list', async () => {
  const officer = await enter('yu', `${BANK}/suits?view=judged`, process.env.OFFICER_PASSWORD)
  await officer.getByLabel('全选当前列出的案件').check()
  await press(officer, '提交法院')
  await press(officer, '提交法院')
  await sees(officer, '已发出 1 件')
  await checkPage(officer, 'sitting-sent')
})
