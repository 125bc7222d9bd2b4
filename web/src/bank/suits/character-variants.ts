/**
 * Pairs of Chinese characters: a variant used in names, followed by its standard form. A test
 * compares this list with src/base/name_character_variants.c.
 */
const PAIRS = `
𠮷吉 髙高 﨑崎 嵜崎 峯峰 羣群 堃坤 喆哲 嚞哲 昇升 陞升 邨村 甯宁 𠀋丈 𡈽土 吳吴 呉吴 黃黄
呂吕 宮宫 溫温 戶户 戸户 彥彦 姍姗 姫姬 靑青 淸清 眞真 愼慎 強强 徳德 悳德 恵惠 晉晋 祕秘
璿璇 琹琴 棊棋 栁柳 桒桑 氷冰 峩峨 內内 兌兑 悅悦 稅税 奧奥 粵粤 虛虚 恆恒 敎教 旣既 硏研
郞郎 瑤瑶 遙遥 靜静 爭争 淨净 冊册 玨珏 嶽岳 祿禄 锺钟 皐皋 臯皋 翺翱 啓启 啟启`
const USUAL = new Map(
  PAIRS.trim()
    .split(/\s/)
    .map((pair) => [...pair] as [string, string]),
)

export const normaliseVariantCharacters = (text: string): string =>
  [...text].map((one) => USUAL.get(one) ?? one).join('')
