// Whatever the program says when something is wrong or missing, a person does exactly that from
// there, to its end. A row spoils a loan of its own, names the sentence, and mends it by hand; it
// ends with a draft that nothing stops and that has the value, or in a way of its own.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fillField } from '../forms.js'
import { COURT, checkPage, openPage, sendNow, signIn } from '../world.js'
import { narrow } from './calls.js'
import {
  SCAN,
  act,
  approve,
  ask,
  at,
  atStage,
  clerk,
  day,
  demand,
  fill,
  must,
  now,
  paperAtCourt,
  press,
  push,
  until,
} from './mending.js'
import { fileSuit, tryToFile } from './mending.js'
import { GUARANTEE, KNOWN, attaches, callIn, draft, draftButton } from './rows.js'
import { explain, feng, goTo, guaranteed, inCustomers, inLedger, mends } from './rows.js'
import { mendsSettings, mendsThere, open, playRows, title, yu } from './rows.js'

const file = async (loan) => {
  loan.reference = (await must('yu', `suits/${loan.id}/draft`, {})).reference
  await approve(loan.reference)
  await fileSuit(loan.reference)
  await atStage(loan.reference, 'review')
}

const demandsOf = async (loan) => (await must('yu', `suits/${loan.id}`)).now.demands
const answerTo = (loan, { key }, said) =>
  must('yu', `suits/${loan.id}/answers`, { demand: key, ...said })
/** As the page's own button sends it. */
const draftAnew = async (loan) => {
  const { acts } = (await must('yu', `suits/${loan.id}`)).now
  const said = acts.find(({ key }) => key === 'draft').with
  assert.equal((await must('yu', `suits/${loan.id}/draft`, said)).outcome, 'drafted')
  return (await must('yu', `suits/${loan.id}`)).suit
}
const writeRemark = async (loan, text) => {
  const [own] = (await must('yu', `suits/${loan.id}/facts`)).own[2].acts
  await must('yu', `suits/${loan.id}/events`, { ...own.with, act: own.event, text, why: '核对' })
}

/** The page keeps which way the loan goes, until somebody takes that back. */
const endsBy = (name, label) => async (here, loan) => {
  await act(here, name, { [label]: '12月20日，云汀正清事务所' })
  await open(yu, loan)
  await title(yu, '该笔贷款不在本系统起诉')
  await now(yu).getByText('云汀正清事务所（于雅静）').waitFor()
  const listed = async () => (await must('yu', 'suits')).loans.find(({ id }) => id === loan.id)
  await until(async () => /不在本系统起诉/.test((await listed()).reason), 'the list')
  const { findings } = await must('yu', `suits/${loan.id}/draft`, {})
  assert.ok(findings.some(({ code, grade }) => code === 'ended' && grade === 'stop'))
  await press(now(yu), '撤销该决定')
  await here.waitFor()
}

const HEIR = {
  主体类型: '个人',
  姓名或名称: '林远',
  号码: '379999198809260421',
  住所地: '山东省云汀市青棠区望海街3号',
  ...KNOWN,
}
const asFirm = (kind, credit_code) => (loan) => {
  const name = '青棠区晓蓝商行'
  const borrower = { 'borrower.kind': kind, 'borrower.credit_code': credit_code }
  loan.set('loan.contract', { ...borrower, 'borrower.name': name })
  loan.set('loan.party', { role: kind, name, credit_code, 'person.name': '林晓蓝' })
}
const ROWS = [
  {
    key: 'firm',
    spoil: asFirm('小微企业', '91379999MAR2QRAH6E'),
    says: '请补填：被告类型',
    mend: async (here) => {
      assert.ok(await draftButton(yu).isDisabled())
      await checkPage(yu, 'now-loan')
      await mends(/^填写/, { 类型: '有限责任公司', ...KNOWN })(here)
      await mends(/^填写/, { 所有制性质: '民营', ...KNOWN })(demand(yu, '所有制性质'))
      await mends(/^填写/, { 法定代表人职务: '总经理', ...KNOWN })(demand(yu, '职务'))
    },
    paper: '总经理',
  },
  {
    key: 'shop',
    isSoak: true,
    spoil: (loan) => {
      asFirm('个体工商户', '92379999MARAQ55B2G')(loan)
      loan.set('loan.party', { address: undefined })
    },
    says: '请补填：经营者住址',
    mend: async (here) => {
      await mends(/^填写/, { 经营者住址: '山东省云汀市青棠区槐荫巷7号', ...KNOWN })(here)
      await mends(/^填写/, { 住所地: '山东省云汀市青棠区望海街5号', ...KNOWN })(
        demand(yu, '住所地'),
      )
    },
    paper: '槐荫巷7号',
  },
  {
    key: 'guarantee',
    spoil: guaranteed,
    says: '请补填：保证合同',
    mend: mends('的保证合同', {
      保证方式: '连带责任保证',
      签订日: day(330),
      保证期间: '36',
      ...KNOWN,
    }),
    paper: '冯远山',
  },
  {
    key: 'over',
    isSoak: true,
    spoil: (loan) => guaranteed(loan, { ...GUARANTEE, 'guarantee.months': '1' }),
    says: '保证期间已于',
    mend: mends('不将冯远山列为被告', { 理由: '期间内没有向他请求过' }),
  },
  {
    key: 'anyway',
    spoil: (loan) => guaranteed(loan, { ...GUARANTEE, 'guarantee.months': '1' }),
    says: '冯远山的保证期间已于',
    mend: async (here) => {
      await here.getByRole('button', { name: '不将冯远山列为被告' }).waitFor()
      await checkPage(yu, 'now-guarantee-over')
      await explain(here, '期间内当面请求过，证人可以出庭')
    },
    paper: '冯远山',
  },
  {
    key: 'text',
    isSoak: true,
    spoil: (loan) => loan.set('loan.party', { address: '山东省云汀市青棠区望|街1号' }),
    says: '含有不能打印的字符',
    mend: mends(/^更正/, { 住所地: '山东省云汀市青棠区望淼街1号', ...KNOWN }),
    paper: '望淼街',
  },
  {
    key: 'number',
    isSoak: true,
    says: '号码校验位有误',
    mend: mends(/^更正/, { 证件号码: '379999197403180179', ...KNOWN }),
    paper: '379999197403180179',
  },
  {
    key: 'clauses',
    spoil: (loan) => loan.set('loan.contract', { template_id: 'XIN' }),
    says: '请补填：合同名称',
    mend: mendsSettings('请补填：合同名称', {
      合同名称: '新版借款合同',
      是循环额度: '否',
      利率条款: '第三条',
      罚息条款: '第四条',
      复利条款: '第四条',
      '管辖条款(?!原文)': '第十条',
      管辖条款原文: '由贷款人所在地人民法院管辖',
    }),
    paper: '新版借款合同',
  },
  {
    key: 'drawn',
    isSoak: true,
    spoil: (loan) => loan.set('loan.contract', { amount: '10000.00' }),
    says: '发放金额或日期超出合同',
    mend: mendsThere('对照合同更正', () => ({ 合同金额: '100000', 信息来源: '合同原件' })),
  },
  {
    key: 'due',
    spoil: callIn,
    says: '有本金尚未到期',
    mend: mendsThere('登记通知送达', () => ({
      通知类型: '宣布提前到期',
      通知编号: 'TZ-1',
      发送方式: '信函',
      通知所载金额: '102200',
      履行期限: day(10),
      发出日: day(20),
      送达结果: '已签收',
      送达日: day(18),
      通知文件: SCAN,
      送达回执: SCAN,
    })),
    paper: '提前到期',
  },
  {
    key: 'fee',
    isSoak: true,
    says: '法院收取的费用不计入标的额',
    mend: mends('删除案件受理费', { 理由: '由法院另行判定' }),
  },
  {
    key: 'voucher',
    isSoak: true,
    says: '缺少费用承担条款或付款凭证',
    mend: attaches(),
    paper: '律师费',
  },
  {
    key: 'proof',
    spoil: (loan) => {
      loan.without('image.recognition')
      delete loan.item('loan.party').files
    },
    says: '缺少证据：居民身份证',
    mend: attaches(),
  },
  {
    key: 'surcharge',
    isSoak: true,
    spoil: (loan) => loan.set('loan.contract', { penalty_rate: '30' }),
    says: '罚息上浮超过50%',
    mend: mendsThere('对照合同更正', () => ({ 罚息年利率: '5.4', 信息来源: '合同原件' })),
  },
  {
    key: 'penalty',
    spoil: (loan) => loan.set('loan.contract', { penalty_rate: undefined }),
    says: '合同记录未载明罚息年利率',
    mend: mendsThere('对照合同更正', () => ({ 罚息年利率: '4.68', 信息来源: '合同原件' })),
    paper: '4.68%',
  },
  {
    key: 'plan',
    isSoak: true,
    spoil: (loan) => loan.without('loan.repayment_plan'),
    says: '缺少还款计划',
    mend: mendsThere('补录还款计划', () => ({
      期次: '1',
      应还日期: day(60),
      应还本金: '100000',
      应还利息: '2700',
    })),
  },
  {
    key: 'stray',
    isSoak: true,
    spoil: (loan) => loan.set('loan.repayment', { note_no: 'JJ-7777' }),
    says: '未匹配到放款',
    mend: async (here, loan) => {
      await press(here, '更正该记录')
      const field = yu.getByRole('group', { name: '借据编号' })
      await press(field, '更正')
      await fill(field, { 借据编号: loan.note, 信息来源: '还款凭证' })
      await now(yu).waitFor()
      await here.waitFor({ state: 'detached' })
    },
  },
  {
    key: 'gone',
    isSoak: true,
    spoil: (loan) => loan.add('loan.status', { status: '死亡', occurred_at: at(10) }),
    says: '已死亡',
    mend: mends('变更被告', { 变更原因: '死亡', 发生日期: day(10), ...HEIR }),
    paper: '林远',
  },
  {
    key: 'phone',
    first: inLedger({ 电话: '15430007777' }),
    says: '电话不一致',
    mend: mends('的电话', { 电话: '15430007777', ...KNOWN }),
    paper: '15430007777',
  },
  {
    key: 'amount',
    isSoak: true,
    first: inLedger({ 合同金额: '120000.00' }),
    says: '合同金额不一致',
    mend: (here) => explain(here, '对照合同，台账记错了'),
  },
  {
    key: 'sued',
    isSoak: true,
    first: inLedger({ 贷款状态: '已起诉', 诉讼状态: '已起诉' }),
    says: '曾起诉',
    mend: (here) => explain(here, '前案已经撤诉'),
  },
  {
    key: 'security',
    isSoak: true,
    first: inLedger({ 担保方式: '抵押' }),
    says: '台账中有抵押',
    mend: mends('添加担保物', {
      所有人: '林晓蓝',
      担保方式: '抵押',
      担保物: '望海街1号房屋',
      签订日: day(330),
      登记: '正式登记',
      合同和登记证明: SCAN,
      ...KNOWN,
    }),
    paper: '望海街1号房屋',
  },
  {
    key: 'moved',
    isSoak: true,
    first: inCustomers(
      {},
      { 地址: [{ 详细地址: '山东省云汀市青棠区新民路8号', 更新日期: day(20), 状态: '有效' }] },
    ),
    says: '登记了新地址',
    mend: async (here) => {
      await here.getByText(/存证记录：.*：山东省云汀市青棠区新民路8号。/).waitFor()
      await press(here, '的送达地址')
      const address = here.getByRole('textbox', { name: '送达地址' })
      assert.match(await address.inputValue(), /新民路8号$/)
      await fill(here, KNOWN)
    },
  },
  {
    key: 'closed',
    isSoak: true,
    first: inCustomers({ 客户状态: '已死亡' }),
    says: '已不能作为被告',
    mend: mends('变更被告', { 变更原因: '死亡', 发生日期: day(10), ...HEIR }),
    paper: '林远',
  },
  {
    key: 'balance',
    spoil: (loan) => loan.set('loan.repayment', { balance: '900000.00' }),
    says: '账面尚欠本金',
    mend: (here) => explain(here, '核心系统把一笔垫款记成了本金'),
    paper: '垫款记成了本金',
  },
  {
    key: 'bankrupt',
    spoil: (loan) => loan.add('loan.status', { status: '破产受理', occurred_at: at(10) }),
    says: '法院已受理债务人破产',
    end: endsBy('登记已申报债权', '申报日期'),
  },
  {
    key: 'alone',
    spoil: (loan) => guaranteed(loan, GUARANTEE),
    says: '被告中没有借款人',
    end: endsBy('移交律师办理', '接收人和移交原因'),
  },
  {
    key: 'arbitration',
    isSoak: true,
    spoil: (loan) => loan.set('loan.contract', { template_id: 'ZC' }),
    says: '合同约定仲裁',
    end: endsBy('改为申请仲裁', '仲裁委员会'),
  },
  {
    key: 'notes',
    isSoak: true,
    spoil: (loan) => {
      const drawn = { ...loan.item('loan.drawdown').fields, amount: '100.00' }
      for (let n = 1; n <= 100; n++) loan.add('loan.drawdown', { ...drawn, note_no: `JJ-${n}` })
    },
    says: '100笔借据',
    end: endsBy('移交律师办理', '接收人和移交原因'),
  },
].filter((row) => !row.isSoak || process.env.GUZHENG_SOAK)

const loans = playRows(ROWS, ['returned', 'asked', 'undone', 'paid', 'terms', 'booked', 'sold'])

test('a reason that was rewritten is the one that is printed', async () => {
  const loan = loans.balance
  const here = (await demandsOf(loan)).find(({ code }) => code === 'balance')
  await answerTo(loan, { key: `finding/${here.code}` }, { act: 'explain', why: '是冲正没有入账' })
  assert.match(JSON.stringify(await draftAnew(loan)), /是冲正没有入账/)
})

test('what robots read and no table knows is entered by hand', async () => {
  const loan = loans.terms
  await inCustomers({ 工作单位: '晓蓝商行', 民族: '99' })(loan)
  await goTo(yu, `/suits/${loan.id}?view=collected`)
  await yu.getByText('请运维人员添加对照').first().waitFor()
  await press(yu, '在“当事人和担保”中手工填写')
  await yu.getByText('民族', { exact: true }).waitFor()
})

test('a draft that was given back is answered line by line', async () => {
  const loan = loans.returned
  await open(yu, loan)
  await draft(loan)
  await open(feng, loan)
  await press(now(feng), '退回起草人')
  await sendNow(feng, () => fill(now(feng), { 修改意见: '被告电话是空号\n\n利息请再核一遍' }))
  await title(feng, '复核人已退回，须修改 2 项')
  const again = await ask('yu', `suits/${loan.id}/draft`, { act: 'draft' })
  assert.deepEqual([again.outcome, /尚有 2 项未答复/.test(again.why)], ['stopped', true])
  const { key } = (await must('yu', `suits/${loan.id}`)).now.demands[0]
  const answer = (user, more) => ask(user, `suits/${loan.id}/answers`, { demand: key, ...more })
  assert.equal((await answer('feng', { act: 'explain', why: '不改' })).http, 403)
  assert.equal((await answer('cao', { act: 'explain', why: '不改' })).http, 404)
  assert.equal((await answer('yu', { act: 'explain', why: ' \n' })).http, 400)
  assert.equal((await answer('yu', { act: 'explain', why: '不改', demand: 'x' })).http, 409)

  await open(yu, loan)
  const phone = demand(yu, '被告电话是空号')
  await press(phone, '确认已修改')
  await phone.getByText('尚无新的修改').waitFor()
  await act(phone, '的电话', { 电话: '15430008888', ...KNOWN })
  await phone.locator('ins', { hasText: '15430008888' }).waitFor()
  assert.ok(await draftButton(yu).isDisabled())
  await explain(demand(yu, '利息请再核一遍'), '与核心系统对过，一致')
  await title(yu, '已全部答复')
  await checkPage(yu, 'now-returned')
  await draft(loan, '第 2 版待另一人复核')
  await open(feng, loan)
  await press(now(feng), '前往复核')
  await feng.getByRole('region', { name: '答复' }).getByText('与核心系统对过').waitFor()
  await checkPage(feng, 'now-reviewed')
})

test('a court’s request is answered item by item, and the court has the answers', async () => {
  const loan = loans.asked
  await file(loan)
  const codes = [
    ...['identity_unclear', 'authority_unclear', 'jurisdiction_unclear', 'claims_unclear'],
    ...['defendant_unclear', 'signature_missing', 'evidence_unreadable', 'evidence_differs'],
    ...['evidence_list_missing', 'service_address_missing'],
  ]
  const reasons = codes.flatMap((code) => ['--reason', code])
  clerk('supplement', loan.reference, ...reasons, '--text', '被告电话打不通')
  await atStage(loan.reference, 'supplement')
  await goTo(yu, `/filings?case=${loan.reference}`)
  const panel = yu.getByRole('complementary', { name: '案件详情' })
  await panel.getByText('法院意见：被告电话打不通').waitFor()
  await press(panel, '逐项答复')
  await title(yu, '法院要求补正 10 项')
  await now(yu).getByText('法院意见：被告电话打不通').waitFor()
  assert.match((await ask('yu', `suits/${loan.id}/draft`, { act: 'draft' })).why, /10 项未答复/)

  await act(demand(yu, '被告身份或住址不明确'), '的送达地址', {
    送达地址: '青棠区新民路66号',
    ...KNOWN,
  })
  await act(demand(yu, '管辖的依据'), '添加补充内容', {
    补充的内容: '合同在青棠区履行。',
    理由: '法院要求',
  })
  await explain(demand(yu, '诉讼请求不明确'), '金额见利息计算表第 1 页\n与请求一致')
  await title(yu, '已答复 3 项')
  await checkPage(yu, 'now-court')
  await yu.setViewportSize({ width: 1024, height: 900 })
  await checkPage(yu, 'now-court-1024')
  await yu.setViewportSize({ width: 1440, height: 900 })
  assert.equal(await yu.getByRole('button', { name: '重新提交', exact: true }).count(), 0)
  for (const words of ['身份证明', '无法打开', '与存证不符', '缺少证据清单', '送达地址确认书'])
    await explain(demand(yu, words), '原件当面提交')
  await press(demand(yu, '授权委托材料'), '批准后盖章并重新提交')
  await title(yu, '已答复 9 项')
  assert.ok(await draftButton(yu).isDisabled())
  await press(demand(yu, '没有签名或盖章'), '批准后盖章并重新提交')
  await draft(loan, '第 2 版待另一人复核')
  await approve(loan.reference)
  const refusal = () => tryToFile(loan.reference)
  assert.match(await refusal(), /尚未盖章/)
  assert.ok((await must('yu', `seals/${loan.reference}`)).is_required)
  for (const one of (await demandsOf(loan)).filter(({ answer }) => /^盖章/.test(answer?.did))) {
    await answerTo(loan, one, { act: 'undo' })
    assert.match(await refusal(), /答复有变/)
    await answerTo(loan, one, { act: 'explain', why: '原件当面提交' })
  }
  assert.match(await refusal(), /答复有变/)
  await draftAnew(loan)
  await approve(loan.reference)
  const { replies } = await must('yu', `filings/${loan.reference}`)
  assert.match(replies[3], /^金额见利息计算表/)

  await open(yu, loan)
  await sendNow(yu, () => press(now(yu), '提交补正材料'))
  await now(yu).waitFor({ state: 'detached' })
  await atStage(loan.reference, 'review')
  const note = await paperAtCourt(loan.reference, '补正说明')
  assert.equal(note.slot, 'other')
  assert.match(note.text, /4\.关于“诉讼请求不明确.*金额见利息计算表第1页与请求一致。.*10\./)
  const { text } = await paperAtCourt(loan.reference, '起诉状')
  assert.deepEqual(
    ['新民路66号', '合同在青棠区履行'].map((value) => text.includes(value)),
    [true, true],
  )
  const court = await openPage(yu.context().browser(), `${COURT}/filings/ccb.sd/${loan.reference}`)
  await signIn(court, 'clerk-9902')
  const item = (words) => court.locator('.asked li', { hasText: words })
  await item('新民路66号').getByText('已提交', { exact: true }).waitFor()
  await item('诉讼请求')
    .getByText(/^原告答复：金额见利息计算表/)
    .waitFor()
  await checkPage(court, 'court-replies')
  await narrow(court, 'court-replies')
})

test('one change may answer two requests; a repayment or one taken back answers none', async () => {
  const loan = loans.undone
  await file(loan)
  const reasons = ['jurisdiction_unclear', 'claims_unclear'].flatMap((code) => ['--reason', code])
  clerk('supplement', loan.reference, ...reasons)
  await atStage(loan.reference, 'supplement')
  const paid = { principal: '0.00', interest: '700.00', penalty: '0.00', occurred_at: at(1) }
  loan.add('loan.repayment', { note_no: loan.note, ...paid })
  await push([loan])
  const asked = async () => (await demandsOf(loan)).filter(({ from }) => from === 'court')
  const both = await asked()
  const early = await ask('yu', `suits/${loan.id}/answers`, { demand: both[0].key, act: 'mended' })
  assert.match(early.detail, /尚无新的修改/)

  const answered = async () => (await asked()).filter(({ answer }) => answer).length
  const mendBoth = async () => {
    await writeRemark(loan, '合同在青棠区履行')
    for (const one of both) await answerTo(loan, one, { act: 'mended' })
    assert.equal(await answered(), 2)
  }
  await mendBoth()
  await writeRemark(loan, '')
  assert.equal((await draftAnew(loan)).supplement, undefined)
  assert.equal(await answered(), 0)
  await mendBoth()
  assert.equal((await draftAnew(loan)).supplement.length, 2)
  await writeRemark(loan, '')
  assert.equal(await answered(), 0)
})

test('after a repayment the figures stand side by side, and a new draft has today’s', async () => {
  const loan = loans.paid
  await open(yu, loan)
  await draft(loan)
  await approve(loan.reference)
  await open(yu, loan)
  await press(now(yu), '立案预检')
  await now(yu).getByText('法院可以收件').waitFor()
  await yu.route('**/check', (route) => route.fulfill({ json: { result: 'conflict' } }))
  await press(now(yu), '立案预检')
  await now(yu).getByText('收有另一份').waitFor()
  assert.equal(
    await yu.getByText('法院可以收件').count(),
    0,
    'never says 「法院可以收件」: the court holds other bytes under this reference',
  )

  const paid = { principal: '0.00', interest: '700.00', penalty: '0.00', occurred_at: at(1) }
  loan.add('loan.repayment', { note_no: loan.note, ...paid })
  await push([loan])
  await open(yu, loan)
  await title(yu, '记录有变更')
  await now(yu)
    .getByLabel('起草后的变更')
    .getByText(/^变更后/)
    .first()
    .waitFor()
  await now(yu)
    .getByText(/日还款 700\.00 元$/)
    .waitFor()
  await demand(yu, '新增还款').getByRole('link', { name: '更正该记录' }).waitFor()
  assert.equal(await now(yu).getByRole('button', { name: '提交法院' }).count(), 0)
  await checkPage(yu, 'now-changed')
  await draft(loan, '第 2 版待另一人复核')

  await press(now(yu), '放弃起诉')
  await sendNow(yu, () => fill(now(yu), { 放弃原因: '借款人答应分期' }))
  await title(yu, '本案已放弃起诉')
  await press(now(yu), '查看该笔贷款现状')
  await title(yu, '可以起草')
})

const checkBothWidths = async (page, name) => {
  await checkPage(page, name)
  await narrow(page, name)
}
const openAddition = async (loan, what, values) => {
  await goTo(yu, `/loans/${loan.id}?add=${what}`)
  const form = yu.getByRole('form', { name: /^补录/ })
  for (const [label, value] of Object.entries(values)) await fillField(form, label, value)
  return form
}

test('a repayment shows its split, and one booked on principal is explained', async () => {
  const loan = loans.booked
  const form = await openAddition(loan, 'loan.repayment', { 还款日: day(2), 还款金额: '50000' })
  await form.getByText(/^按合同顺序抵充：利息 .*，本金 4\d,\d{3}\.\d\d 元。$/).waitFor()
  await checkBothWidths(yu, 'repayment-split')
  await fillField(form, '本息拆分', '按账面')
  await fillField(form, '还本金额', '50000')
  await form.getByText(/账面多还本金/).waitFor()
  await checkBothWidths(yu, 'repayment-booked')
  await press(form, '补录还款')
  await yu.getByText('尚欠本金 50,000.00 元').waitFor()

  await open(yu, loan)
  const here = demand(yu, '账面尚欠')
  await here.getByText(/先息后本.*本息拆分不同/).waitFor()
  const names = await here.getByRole('link').allInnerTexts()
  assert.deepEqual(names.slice(0, 2), ['按合同顺序重新拆分', '按账面更正还款顺序'])
  await checkBothWidths(yu, 'repayment-stop')
  await press(here, '按合同顺序重新拆分')
  await yu.getByText(/本金 50,000\.00 元，更正为利息/).waitFor()
  await checkBothWidths(yu, 'repayment-resplit')
  await fill(yu.locator('main'), {})
  await title(yu, '可以起草')
  await draft(loan)
})

test('a sale waits for a reviewer, and its suit then leads to a change of party', async () => {
  const loan = loans.sold
  await file(loan)
  const sale = { 状态: '债权转让', 发生日: day(3), 受让人: '青山资产公司', 证明文件: SCAN }
  const form = await openAddition(loan, 'loan.status', { ...sale, 转让通知送达日: day(1) })
  await checkBothWidths(yu, 'sale-form')
  await press(form, '补录贷款状态')
  await yu.getByText('债权转让待复核').waitFor()
  await checkBothWidths(yu, 'sale-waits')

  // An earlier test may have left the reviewer on this page, which asks again only once a minute.
  await goTo(feng, '/review')
  await feng.reload()
  await feng.getByText('债权转让', { exact: true }).first().click()
  const decision = feng.getByRole('region', { name: '复核决定' })
  await decision.getByText(/受让人 青山资产公司/).waitFor()
  await decision.getByRole('link', { name: '证明文件' }).waitFor()
  await checkBothWidths(feng, 'sale-review')
  await act(decision, '同意', {})
  await feng.getByText('转让、核销').waitFor({ state: 'detached' })

  await yu.reload()
  await yu.getByText('已转让', { exact: true }).first().waitFor()
  await yu.getByText(/受让人：青山资产公司。转让通知已于.*送达债务人/).waitFor()
  await until(async () => (await must('yu', `suits/${loan.id}`)).change_task, 'the task')
  const { acts } = (await must('yu', `suits/${loan.id}`)).now
  assert.deepEqual(
    acts.filter(({ main }) => main).map(({ name }) => name),
    ['变更当事人'],
  )
  await open(yu, loan)
  await checkBothWidths(yu, 'sale-suit')
  await press(now(yu), '变更当事人')
  const panel = yu.getByRole('complementary', { name: '案件详情' })
  await press(panel, '变更当事人')
  await panel.getByLabel(/由受让人向法院申请/).fill('已书面告知法院，受让人今日提交申请')
  await checkBothWidths(yu, 'sale-party')
  await press(panel, '提交复核人确认')
  await panel.getByText('待复核人确认').waitFor()
})
