/** The full titles of the statutes that the server's tables cite by a short name. */
const TITLES: Record<string, string> = {
  民法典: '中华人民共和国民法典',
  民诉法: '中华人民共和国民事诉讼法',
  破产法: '中华人民共和国企业破产法',
  反洗钱法: '中华人民共和国反洗钱法',
  交纳办法: '诉讼费用交纳办法',
  民诉解释: '最高人民法院关于适用〈中华人民共和国民事诉讼法〉的解释',
  担保解释: '最高人民法院关于适用〈中华人民共和国民法典〉有关担保制度的解释',
  时效规定: '最高人民法院关于审理民事案件适用诉讼时效制度若干问题的规定',
  保全规定: '最高人民法院关于人民法院办理财产保全案件若干问题的规定',
  查封规定: '最高人民法院关于人民法院民事执行中查封、扣押、冻结财产的规定',
  执行和解规定: '最高人民法院关于执行和解若干问题的规定',
  证据规定: '最高人民法院关于民事诉讼证据的若干规定',
  登记立案: '最高人民法院关于人民法院登记立案若干问题的规定',
}
const SHORT = new RegExp(`(${Object.keys(TITLES).join('|')})(\\d+(?:, \\d+)*)`, 'g')

/** Writes out short citations: "民诉法139, 146" becomes 《中华人民共和国民事诉讼法》第139条、第146条. */
export const expandLawCitations = (short: string): string =>
  short
    .replace(SHORT, (_, name: string, articles: string) => {
      return `《${TITLES[name]}》第${articles.split(', ').join('条、第')}条`
    })
    .replace(/[,;] (?=《)/g, '；')
