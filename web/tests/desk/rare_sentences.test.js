// The rarer sentences, each to its end as in sentences.test.js, and what a court or its site does
// wrong. `make campaigns` runs this script.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { chmodSync, existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { test } from 'node:test'
import { bringIfAsked, keepDownload, leaseTask, stopUnsure } from '../robot.js'
import { COURT, FOLDER, sendNow } from '../world.js'
import { SCAN, act, approve, at, atStage, day, demand, fill } from './mending.js'
import { fileSuit } from './mending.js'
import { must, now, press, push, until } from './mending.js'
import { GUARANTEE, KNOWN, callIn, collected, draft, draftButton, draftProved } from './rows.js'
import { drafted, explain, feng, goTo, guaranteed, inCustomers, inLedger, mends } from './rows.js'
import { mendsSettings, mendsThere, open, playRows, robotsBring, sendRobots } from './rows.js'
import { title, yu } from './rows.js'

const { GUZHENG, ORDERS } = process.env
const run = (program, ...words) => execFileSync(program, words, { encoding: 'utf8' })
const atBank = (...words) => run(GUZHENG, ...words, '--socket', `${FOLDER}/bank/bank.sock`)

/* --- on the suit's page ----------------------------------------------------------------------- */

const lentBy = (sub_branch) => (loan) => loan.set('loan.contract', { sub_branch })
const withContract = (bytes) => (loan) => {
  loan.item('loan.contract').files[0].content_base64 = bytes.toString('base64')
}
const CHANGED = readFileSync(`${FOLDER}/changed.pdf`)
/** A round in which nothing but files came is left, so the contract's number comes with it. */
const inArchive = (name, bytes) =>
  collected('image-archive', async (loan, task) => {
    const { number } = await keepDownload(task.id, name, bytes)
    return { values: { 合同: { 合同编号: loan.no }, 影像: [{ 名称: name, 编号: number }] } }
  })

/** The link leads to the loan, where he opens these lines, corrects a field and is led back. */
const corrects = (link, lines, label, value) => async (here) => {
  await press(here, link)
  const records = yu.getByRole('region', { name: '记录' })
  for (const name of lines) await records.getByRole('button', { name }).first().click()
  const field = records.getByRole('group', { name: label, exact: true })
  await press(field, '更正')
  await fill(field, { [label]: value, 信息来源: '对照原件' })
  await now(yu).waitFor()
  await here.waitFor({ state: 'detached' })
}
const REPAYMENT = [/^还款 \d 笔/, /^还款$/]

/** One bit of the contract's original turns in this bank's vault. */
const damageContract = (loan) => {
  const found = atBank('find', '--json', '--contract', loan.no).split('\n')
  const { id } = JSON.parse(found.find((line) => line.includes('"loan.contract"')))
  const query = `SELECT blob FROM record_file JOIN record r ON r.id = record_id WHERE uuid = '${id}'`
  const blob = run('sqlite3', '-cmd', '.timeout 20000', `${FOLDER}/bank/bank.sqlite`, query).trim()
  const path = readdirSync(`${FOLDER}/bank`)
    .map((folder) => `${FOLDER}/bank/${folder}/${blob.slice(0, 2)}/${blob}`)
    .find(existsSync)
  const bytes = readFileSync(path)
  bytes[bytes.length >> 1] ^= 1
  chmodSync(path, 0o600)
  writeFileSync(path, bytes)
}

const MOVED = '山东省云汀市青棠区新民路8号'
const ROWS = [
  {
    key: 'preserved',
    says: '请补填：诉前保全案号',
    mend: mends('填写诉前保全', { 保全日: day(9), 案号: '（2026）鲁9902财保7号' }),
    paper: '财保7号',
  },
  {
    key: 'property',
    says: '请补填：财产线索',
    mend: mends('申请财产保全', { 财产线索: '林晓蓝名下的货车一辆' }),
    paper: '货车一辆',
  },
  {
    key: 'thing',
    says: '请补填：担保物',
    mend: mends('更正担保物', { 担保物: '望海街1号房屋', 合同和登记证明: SCAN, ...KNOWN }),
    paper: '望海街1号房屋',
  },
  {
    key: 'form',
    spoil: lentBy('表格支行'),
    says: '没有这一版起诉状表格',
    mend: mendsSettings('没有这一版起诉状表格', { 起诉状表格: '2024-03' }),
  },
  {
    key: 'choice',
    spoil: lentBy('调解支行'),
    says: '只能填写其中之一',
    mend: mendsSettings('只能填写其中之一', { 考虑先行调解: '否' }),
  },
  {
    key: 'agents',
    spoil: lentBy('代理支行'),
    says: '委托诉讼代理人最多两人',
    mend: mendsSettings('委托诉讼代理人最多两人', {}),
    paper: '纪明慧',
  },
  {
    key: 'branch',
    spoil: lentBy('新设支行'),
    says: '原告和受诉法院尚未设置',
    mend: async (_, loan) => {
      await open(feng, loan)
      await press(now(feng), '前往设置修改')
      const court = { 受诉法院: '白鹭县人民法院', 起诉状表格: '2025-07', 考虑先行调解: '否' }
      for (const name of ['原告', '负责人', '送达地址', '代理人', '法院']) {
        await feng.getByRole('form', { name: `补填${name}` }).waitFor()
        await fill(feng.locator('main'), { ...(name === '法院' && court), 修改原因: '新设支行' })
      }
      await now(feng).waitFor()
      await open(yu, loan)
    },
    paper: '白鹭县人民法院',
  },
  {
    key: 'twice',
    spoil: (loan) =>
      guaranteed(loan, {
        ...GUARANTEE,
        name: '鲁商示范银行云汀分行',
        id_type: '营业执照',
        id_number: undefined,
        credit_code: '91379999MA0YTFH131',
        'person.name': '冯志强',
      }),
    says: '同一当事人出现两次',
    mend: mends('不将鲁商', { 理由: '把本行记成了保证人' }),
  },
  {
    key: 'dates',
    spoil: (loan) => loan.set('loan.contract', { occurred_at: at(20) }),
    says: '日期顺序有误',
    mend: corrects('查看并更正记录', ['借款合同'], '签署时间', `${day(330)} 10:00:00`),
  },
  {
    key: 'ledger',
    spoil: (loan) => loan.set('loan.repayment', { principal: '5000.00', balance: undefined }),
    says: '账面尚欠',
    mend: mendsThere('按合同顺序重新拆分', () => ({})),
  },
  {
    // A note that was overpaid is not sued upon, so the papers' 还款多于欠款 is never reached.
    key: 'overpaid',
    first: (loan) => {
      const paid = { principal: '0.00', interest: '200000.00', penalty: '0.00', occurred_at: at(5) }
      loan.add('loan.repayment', { note_no: loan.note, ...paid })
      return push([loan])
    },
    says: '无逾期未还款项',
    mend: corrects('查看并更正记录', REPAYMENT, '还息金额', '200.00'),
  },
  {
    key: 'clause',
    spoil: (loan) => {
      callIn(loan)
      loan.set('loan.contract', { template_id: 'TQ', 'clause.acceleration': undefined })
      const notice = { notice_no: 'TZ-1', notice_kind: '宣布提前到期', channel: '信函' }
      const sent = { amount: '102200.00', deadline: day(10), occurred_at: at(20) }
      loan.add('loan.notice', { ...notice, ...sent, delivery: '已签收', delivered_at: at(18) })
    },
    says: '缺少提前到期条款',
    mend: mendsSettings('缺少提前到期条款', { 提前到期条款: '第十七条' }),
    paper: '第十七条',
  },
  {
    key: 'ceiling',
    spoil: (loan) => {
      loan.set('loan.contract', { rate: '20', penalty_rate: '30' })
      loan.set('loan.drawdown', { rate: '20' })
      loan.set('loan.repayment_plan', { interest: '15000.00' })
    },
    says: '超过年利率24%',
    end: async (_, loan) => {
      await draft(loan)
      await open(feng, loan)
      await press(now(feng), '前往复核')
      await feng.getByRole('heading', { name: '民事起诉状' }).waitFor()
      await feng.getByText('超过年利率24%').first().waitFor()
      await sendNow(feng, () => press(feng, /^确认 \d 项提醒并批准/))
      await until(async () => (await must('yu', `suits/${loan.id}`)).state === 'approved', 'it')
    },
  },
  {
    key: 'check',
    spoil: withContract(Buffer.concat([SCAN.buffer, Buffer.from('% its own\n')])),
    first: damageContract,
    opened: drafted,
    says: '核验不一致',
    mend: async (here) => {
      await act(here, '替换文件', { 文件: SCAN, 发生日期: day(330), 理由: '从原系统重新取得' })
      await title(yu, '记录有变更')
    },
  },
  {
    key: 'today',
    spoil: (loan) => loan.set('loan.repayment', { occurred_at: at(0) }),
    says: '今日有还款',
    mend: async (here) => {
      await here.getByText('请于明日起草').waitFor()
      assert.ok(await draftButton(yu).isDisabled())
      await corrects('查看并更正记录', REPAYMENT, '还款时间', `${day(1)} 10:00:00`)(here)
    },
  },
  {
    key: 'earlier',
    spoil: (loan) => {
      const ruling = { court: '云汀市青棠区人民法院', case_no: '（2026）鲁9902民初9号' }
      const fields = { ...ruling, decision_kind: '裁定书', occurred_at: at(15) }
      loan.add('court.decision', fields, loan.item('loan.party').files)
    },
    says: '该笔贷款曾起诉',
    mend: (here) => explain(here, '前案按撤诉处理'),
  },
  {
    key: 'signature',
    spoil: withContract(CHANGED),
    says: '借款合同的电子签名无效',
    mend: (here) => explain(here, '与签约时的合同逐页核对过'),
  },
  {
    key: 'collecting',
    first: sendRobots,
    says: '机器人仍在采集',
    mend: async (here, loan) => {
      await press(here, '查看采集结果')
      await yu.getByRole('heading', { name: '机器人正在采集' }).waitFor()
      await robotsBring(loan, () => ({ values: {} }))
      await open(yu, loan)
      assert.equal(await here.count(), 0)
    },
  },
  {
    key: 'unconfirmed',
    first: async (loan) => {
      await inArchive('白纸.png', readFileSync(`${FOLDER}/blank.png`))(loan)
      await until(async () => (await must('yu', 'recognitions')).open, 'the reading')
    },
    says: '识别后尚未确认',
    mend: async (here, loan) => {
      await press(here, '前往识别待确认')
      await press(yu, '开始核对')
      await sendNow(yu, () => press(yu, '不予采用'))
      await until(async () => !(await must('yu', 'recognitions')).open, 'the decision')
      await open(yu, loan)
      assert.equal(await here.count(), 0)
    },
  },
  {
    key: 'image',
    first: async (loan) => {
      await inArchive('借款合同.pdf', CHANGED)(loan)
      const isRead = ({ findings }) => !findings.some(({ code }) => code === 'unread')
      await until(() => must('yu', `suits/${loan.id}`).then(isRead), 'its recognition')
    },
    says: '属于另一笔贷款',
    mend: (here) => explain(here, '归档错了，本案没有用它'),
  },
  {
    key: 'name',
    first: inLedger({ 借款人: '林小岚' }),
    says: '名称不一致',
    mend: mends('的姓名', { 姓名: '林小岚', ...KNOWN }),
    paper: '林小岚',
  },
  {
    key: 'number',
    first: inLedger({ 证件号码: '379999196504102650' }),
    says: '证件号码不一致',
    mend: mends('的证件号码', { 证件号码: '379999196504102650', ...KNOWN }),
    paper: '379999196504102650',
  },
  {
    key: 'address',
    first: inLedger({ 地址: MOVED }),
    says: '住所不一致',
    mend: mends('的住所地', { 住所地: MOVED, ...KNOWN }),
    paper: MOVED,
  },
  {
    key: 'document',
    first: inLedger({ 证件类型: '临时身份证' }),
    says: '证件类型不一致',
    mend: mendsThere('对照合同更正', () => {
      assert.match(yu.url(), /\?record=[\w-]+&field=borrower\.id_type&back=/)
      return { 证件类型: '临时居民身份证', 信息来源: '合同原件' }
    }),
  },
  {
    key: 'rate',
    first: inLedger({ 罚息年利率: '4.68' }),
    says: '罚息年利率不一致',
    mend: corrects('查看合同记录', [], '罚息年利率', '4.68'),
    paper: '4.68%',
  },
  {
    key: 'note',
    first: inLedger({}, ({ note }) => ({ 借据: [{ 借据编号: note, 发放日: day(329) }] })),
    says: '的发放日不一致',
    mend: (here) => explain(here, '对照借据，台账记的是入账日'),
  },
  {
    key: 'repayment',
    first: inLedger({}, ({ note }) => ({
      借据: [{ 借据编号: note }],
      还款: [
        { 借据编号: note, 还款日期: day(30), 还息: '500.00' },
        { 借据编号: note, 还款日期: day(10), 还息: '700.00' },
      ],
    })),
    says: '尚未存证',
    mend: mendsThere('补录还款', () => ({ 还款日: day(10), 还款金额: '700' })),
    paper: '1,200.00',
  },
  {
    key: 'guarantor',
    first: inLedger({ 保证人: '冯远山' }),
    says: '保证人不一致',
    mend: async (here) => {
      const who = {
        地位: '保证人',
        主体类型: '个人',
        姓名或名称: '冯远山',
        号码: '379999196504102650',
      }
      const where = { 住所地: MOVED, 电话: '15430000002' }
      await mends('添加被告', { ...who, ...where, ...KNOWN, 理由: '合同上有他的签名' })(here)
      const promise = { 保证方式: '连带责任保证', 签订日: day(330), 保证期间: '36', ...KNOWN }
      await mends('的保证合同', promise)(demand(yu, '请补填：保证合同'))
    },
    paper: '冯远山',
  },
  {
    key: 'settled',
    first: inLedger({ 贷款状态: '结清' }),
    says: '已结清',
    mend: (here) => explain(here, '台账把核销记成了结清'),
  },
]

const AT_COURT = ['defects', 'refused', 'fee', 'conflict', 'receipt', 'vanished', 'strange']
const loans = playRows(ROWS, ['terms', ...AT_COURT, 'agent', 'site'], ({ agent, site }) => {
  lentBy('同号支行')(agent)
  lentBy('槐安支行')(site)
  site.set('loan.party', { phone: undefined, address: '望海街1号' })
})

const facts = () => yu.getByRole('region', { name: /^被告/ })
const entry = (label) =>
  facts().locator('dl > div', { has: yu.locator('dt').getByText(label, { exact: true }) })
/** In 当事人, which is open. */
const enter = (label, value) => act(entry(label), /^(填写|更正)$/, { [label]: value, ...KNOWN })

test('terms: what no table and no dictionary knows is typed, and is printed', async () => {
  const loan = loans.terms
  await inCustomers({ 民族: '99' }, {}, [{ label: '职务', text: '07' }])(loan)
  await goTo(yu, `/suits/${loan.id}?view=collected`)
  await yu.getByText('请运维人员添加对照').waitFor()
  await yu.getByText('请运维人员补入词典').waitFor()
  await press(yu, '在“当事人和担保”中手工填写')
  await enter('民族', '土家')
  await enter('职务', '店长')
  await draftProved(loan)
  assert.match(
    JSON.stringify(await must('yu', `suits/${loan.id}/papers`)),
    /土家[^]*店长|店长[^]*土家/,
  )
})

/* --- at the court ----------------------------------------------------------------------------- */

/** Returns the status that the court has then. */
const order = async (said) =>
  (await fetch(ORDERS, { method: 'POST', body: JSON.stringify(said) })).json()
const handIn = async (loan) => {
  await approve(loan.reference)
  await open(yu, loan)
  await sendNow(yu, () => press(now(yu), '提交法院'))
}
const filed = async (loan, stage = 'review') => {
  loan.reference = (await must('yu', `suits/${loan.id}/draft`, {})).reference
  await approve(loan.reference)
  await fileSuit(loan.reference)
  await atStage(loan.reference, stage)
  return loan
}
const tasksOf = async ({ reference }) =>
  (await must('yu', `filings/${reference}`)).tasks.map(({ task }) => task)
const settled = (loan) => until(async () => !(await tasksOf(loan)).length, 'the end of its tasks')
const openCase = async ({ reference }) => {
  const panel = yu.getByRole('complementary', { name: '案件详情' })
  await goTo(yu, '/robots/flows')
  await panel.waitFor({ state: 'detached' })
  await goTo(yu, `/filings?case=${reference}`)
  await panel.getByText(reference).waitFor()
  return panel
}
const toldOf = async (loan, task, says) => {
  await until(async () => (await tasksOf(loan)).includes(task), task)
  const panel = await openCase(loan)
  await panel.getByText(says).waitFor()
  assert.doesNotMatch(await panel.innerText(), /guzheng|--|暂无需操作/)
  return panel
}

test('defects: what the court would not take is answered, and handed in again', async () => {
  await order({ manner: 'defects' })
  const loan = await filed(loans.defects, 'unsent')
  await press(await toldOf(loan, 'defects', '2 处问题须一并修改'), '逐项答复')
  await title(yu, '法院未收件，须修改 2 项')
  assert.ok(await draftButton(yu).isDisabled())
  const [cause, amount] = await now(yu).locator('.demand').all()
  await explain(cause, '案由照合同填写')
  await title(yu, '已答复 1 项')
  await yu.getByRole('tab', { name: '当事人' }).click()
  await enter('电话', '15430005555')
  await press(amount, '确认已修改')
  await title(yu, '已全部答复')
  await draft(loan, '第 2 版待另一人复核')
  await handIn(loan)
  await atStage(loan.reference, 'review')
  await settled(loan)
})

test('refused: what the court never took is given up, not withdrawn', async () => {
  await order({ manner: 'defects' })
  const loan = await filed(loans.refused, 'unsent')
  await press(await openCase(loan), '查看案件')
  await press(now(yu), '放弃起诉')
  await sendNow(yu, () => fill(now(yu), { 放弃原因: '借款人答应分期' }))
  await title(yu, '本案已放弃起诉')
  await settled(loan)
})

test('fee: the page has sum, code and day, until the court has the money', async () => {
  const { reference } = await filed(loans.fee)
  const fee = { amount: '2364.00', payment_code: '37999926000000000017', due_by: day(-7) }
  await order({ reference, state: 'accepted', case_number: '（2026）鲁9902民初1号', fee })
  const panel = await toldOf(loans.fee, 'fee', '请凭缴款码在银行柜面或网银缴费')
  assert.match(await panel.innerText(), /2,364\.00 元[^]*37999926000000000017[^]*截止日期/)
  await order({ reference, state: 'accepted', fee: { ...fee, paid: fee.amount } })
  await settled(loans.fee)
  assert.doesNotMatch(await (await openCase(loans.fee)).innerText(), /缴款码/)
})

test('conflict: the court has other bytes, puts that right, and he says so', async () => {
  const loan = await filed(loans.conflict)
  const { reference } = loan
  const { sm3 } = await order({ reference })
  await order({ reference, sm3: '0'.repeat(64) })
  const panel = await toldOf(loan, 'conflict', '收有另一份内容')
  await order({ reference, state: 'received', sm3 })
  await press(panel, '标记已办结')
  await settled(loan)
})

test('receipt: a wrong one files nothing, until the court gives the true one', async () => {
  await order({ manner: 'wrong_receipt' })
  const loan = await filed(loans.receipt, 'unknown')
  await toldOf(loan, 'receipt', '回执核验不符')
  await order({ reference: loan.reference, has_true_receipt: true })
  await atStage(loan.reference, 'review')
  const panel = await openCase(loan)
  await panel.getByRole('link', { name: '收件回执', exact: true }).waitFor()
  await press(panel, '标记已办结')
  await settled(loan)
})

test('vanished: the court has lost a step, and gets the same bytes again', async () => {
  const loan = await filed(loans.vanished)
  const { reference } = loan
  const { version, docket } = await order({ reference })
  await order({ reference, state: 'received' })
  await until(async () => (await must('yu', `filings/${reference}`)).docket.length === 2, 'news')
  await order({ reference, version, docket })
  const panel = await toldOf(loan, 'vanished', '先凭回执联系法院')
  await sendNow(yu, () => press(panel, '按原内容再次提交'))
  await settled(loan)
})

test('strange: a state that nobody knows is told; then the suit is returned', async () => {
  const loan = await filed(loans.strange)
  await order({ reference: loan.reference, state: 'pondering' })
  await toldOf(loan, 'unknown_state', '请向法院查明')
  await order({ reference: loan.reference, state: 'returned' })
  await press(await toldOf(loan, 'returned', '法院已退回'), '标记已办结')
  await settled(loan)
})

/* --- on a court's site ------------------------------------------------------------------------ */

const allowSite = () => {
  const robot = (...words) => atBank('robot', ...words, '--by', 'test')
  writeFileSync(`${FOLDER}/login`, `地址: ${COURT}/\n用户: r\n`, { mode: 0o600 })
  robot('account', '法院立案网站', 'r', '--account', `${FOLDER}/login`)
  const paper = ['--document', '函〔2026〕1号', '--every-day']
  robot('permission', '法院立案网站', ...paper, '--hours', '00:00-24:00', '--rate', '5000')
}
const refusedOnSite = async (loan, says) => {
  await draft(loan)
  await handIn(loan)
  await yu.getByText(says).waitFor()
}
const siteTakes = (loan) =>
  until(async () => {
    await bringIfAsked(() => ({ values: { 收件编号: `WS-${loan.no}` } }))
    return (await must('yu', `suits/${loan.id}`)).filed?.stage === 'review'
  }, 'the site')

test('agent: he gets a phone of his own in the settings; a robot that stopped goes on', async () => {
  const loan = loans.agent
  allowSite()
  await open(yu, loan)
  await refusedOnSite(loan, /代理人须使用本人手机号码.*代理人在“设置”中修改/)
  await goTo(feng, '/settings')
  await feng.getByText('同号支行').first().click()
  const agents = feng.getByRole('region', { name: '代理人' })
  await act(agents, '修改代理人', { 代理人一电话: '15410000012', 修改原因: '填成了行长的' })
  await open(yu, loan)
  await draft(loan, '第 2 版待另一人复核')
  await handIn(loan)

  const task = await leaseTask()
  await stopUnsure(task.id, '网站没有答复')
  await toldOf(loan, 'robot', '点击“重新开始”')
  await goTo(yu, `/robots/tasks/${task.id}`)
  await press(yu, '重新开始')
  await siteTakes(loan)
})

test('site: phone and province are mended; the ruling on a withdrawal is entered', async () => {
  const loan = loans.site
  allowSite()
  await open(yu, loan)
  await yu.getByRole('tab', { name: '当事人' }).click()
  await enter('电话', '0531-12345678')
  await refusedOnSite(loan, /缺少 11 位手机号码.*住所未写明省份.*“当事人和担保”中更正/)
  await yu.getByRole('tab', { name: '当事人' }).click()
  await enter('电话', '15430004444')
  await enter('住所地', MOVED)
  await draft(loan, '第 2 版待另一人复核')
  await handIn(loan)
  await siteTakes(loan)

  const panel = await openCase(loan)
  await act(panel, '登记撤诉裁定', {})
  await atStage(loan.reference, 'withdrawn')
  await toldOf(loan, 'withdrawn', '请按重新计算的期限')
  await panel
    .getByRole('region', { name: '期限' })
    .getByText(/诉讼时效：按/)
    .waitFor()
  await press(panel.getByRole('listitem').filter({ hasText: '请按重新计算' }), '标记已办结')
  await until(async () => !(await tasksOf(loan)).includes('withdrawn'), 'the end of its task')
})
