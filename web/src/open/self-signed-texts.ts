/**
 * The texts of the public pages for a bank that no court has joined. They are the ordinary texts,
 * without every mention of a court or a chain, and without promises that only a witness can keep.
 */
import { SELF_SIGNED_LABEL } from '../common/recording-time'
import { translationsByLanguage, type Language, type Translations } from './translations'

const { zh, en } = translationsByLanguage
const [INCLUSION, CHECKPOINT, TIMES] = [4, 5, 6]
const withItem = (list: string[], at: number, text: string) =>
  list.map((old, i) => (i === at ? text : old))

const ownZh: Translations = {
  ...zh,
  chain: '账本状态',
  ask: '核对电子文件与本行的记录是否一致',
  lead: `${SELF_SIGNED_LABEL}。无需注册，文件不会离开本设备。`,
  ownPolicySays: '此前取得的策略文件',
  toChain: '查看账本状态',
  toChainSays: '本行是否正常存证',
  cans: ['文件与本行自行签署的记录是否一致'],
  cannots: ['存证时间，以及本行是否重新制作过记录', ...zh.cannots],
  invalid: withItem(zh.invalid, CHECKPOINT - 1, '本行的签名不成立'),
  nextStep: (check) =>
    check === CHECKPOINT || check === TIMES ? '请勿采信，并请出具方说明。' : zh.nextStep(check),
  checkName: (check) =>
    check === INCLUSION ? '账本位置' : check === CHECKPOINT ? '第三方见证' : zh.checkName(check),
  passed: {
    ...zh.passed,
    disclosures: (n) => (n === 0 ? zh.passed.disclosures(n) : `${n} 项均与本行的记录一致`),
    files: (n) => (n === 0 ? zh.passed.files(n) : '所提供的文件与本行的记录一致'),
    inclusion: (index) => `位于本行账本第 ${zh.count(index)} 号（自 0 起）`,
    times: () => '本行所称的各项时间互不矛盾',
  },
  limit: ['存证时间，以及本行是否重新制作过记录', ...zh.limit],
  severalMade: (n) => `${zh.count(n)} 份为起诉制作，本页未核对其原始记录。`,
  trust: '核验的依据',
  trustWhy: '核验在本设备上完成。网页和公钥均由本行提供：',
  keys: '本行公钥',
  policyBadSays: (why) => `${why}。请重新向本行取得。`,
  policyNone: '本行公钥尚未加载',
  policyNoneSays: '请联网后重试。',
  chainWords: {
    ...zh.chainWords,
    waits: '新证据正在存证',
    starts: '启动完成后开始接收新证据',
    findId: '输入的是证据编号，不支持按编号查询。请输入二维码下方的 16 位查询码。',
    findNone: '本行账本中无此哈希值。请核对输入是否完整。',
    findNoKind: '账本不记载记录的类别，类别见电子证书。',
    findFound: '本行账本中有该记录：',
    findWaits: '正在存证',
    signers: '第三方见证',
    total: (n) => `共 ${zh.count(n)} 条。账本中仅有哈希值，不含姓名、证件号码和金额。`,
    noLatest: '暂无记录',
  },
}

const ownEn: Translations = {
  ...en,
  chain: 'Log',
  ask: "Does this file agree with the bank's own record?",
  lead: `${en.selfSigned.label}. No account, and nothing leaves your device.`,
  ownPolicySays: 'A policy file that you obtained earlier',
  toChain: 'See the log',
  toChainSays: 'Whether the bank is recording',
  cans: ['whether the file agrees with a record that the bank has signed itself'],
  cannots: ['when it was recorded, or whether the bank made the record anew', ...en.cannots],
  invalid: withItem(en.invalid, CHECKPOINT - 1, "The bank's signature does not hold"),
  nextStep: (check) =>
    check === CHECKPOINT || check === TIMES
      ? 'Do not rely on it, and ask the issuer to explain.'
      : en.nextStep(check),
  checkName: (check) => (check === CHECKPOINT ? 'Witnesses' : en.checkName(check)),
  passed: {
    ...en.passed,
    disclosures: (n) => (n === 0 ? en.passed.disclosures(n) : `${n} as in the bank's record`),
    files: (n) => (n === 0 ? en.passed.files(n) : "What you gave agrees with the bank's record"),
    inclusion: (index) => `Index ${en.count(index)} (from 0) of the bank's own log`,
    times: () => 'The times that the bank states agree with each other',
  },
  limit: ['when it was recorded, or that the bank did not make the record anew', ...en.limit],
  severalMade: (n) => `${en.count(n)} made for the suit. Their source records are not checked.`,
  trust: 'What this result rests on',
  trustWhy: 'Everything is computed on your device. The bank provides both the page and the key:',
  keys: "Bank's key",
  policyBadSays: (why) => `Reason: ${why}. Ask the bank for it again.`,
  policyNone: "The bank's key is not here yet",
  policyNoneSays: 'Try again with a network.',
  chainWords: {
    ...en.chainWords,
    waits: 'New evidence is being recorded',
    starts: 'It takes new evidence once it has started',
    findId: 'This is an evidence number. Enter the 16 characters under the QR code.',
    findNone: "The bank's log has no such fingerprint. See whether all of it is there.",
    findNoKind: 'The log does not say what kind of record it is. Its certificate does.',
    findFound: "The record is in the bank's log: ",
    findWaits: 'being recorded',
    signers: 'Witnesses',
    total: (n) => `${en.count(n)} in all. The log has no names, numbers or amounts.`,
    noLatest: 'No record yet',
  },
}

export const selfSignedTexts: Record<Language, Translations> = { zh: ownZh, en: ownEn }
