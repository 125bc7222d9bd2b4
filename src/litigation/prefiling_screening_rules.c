#include "litigation/prefiling_screening_rules.h"

static const struct screening_rule groups[] = {
    {"记录", "现有记录均已存证，可据以计算欠款", GROUP_RECORDS, BASIS_RECORDS, false},
    {"金额", "放款、还款和欠款计算相符；本金等于最后一次还款后的账面余额", GROUP_SUMS,
     BASIS_RECORDS | BASIS_BALANCES, false},
    {"到期", "起诉的本金均已到期", GROUP_DUE, BASIS_RECORDS, false},
    {"重复起诉", "本行存证记录中无该笔贷款的诉讼；不含法院的记录", GROUP_EARLIER, BASIS_RECORDS,
     false},
    {"诉讼时效", "起诉的每笔借据分别计算，计入催收、还款和诉讼，均未届满", GROUP_LIMITATION,
     BASIS_RECORDS | BASIS_NOTICE, false},
    {"保证期间", "起诉的每位保证人分别计算，30 天内不会届满", GROUP_GUARANTEE, BASIS_RECORDS, true},
    {"罚息", "合同记录已载明罚息利率，且不低于借款利率", GROUP_PENALTY, 0, false},
    {"利率上限", "起诉的利息、罚息和复利合计未超过年利率 24%", GROUP_CEILING, BASIS_RECORDS, false},
    {"合同签名", "存证时已核验电子签名，未发现签名无效或签名后改动", GROUP_SIGNATURE,
     BASIS_SIGNATURE, false},
    {"管辖", "争议解决条款未提及“仲裁”；不含管辖法院的判断", GROUP_FORUM, BASIS_CLAUSE, false},
    {"当事人", "号码格式和校验位检查通过，无重复", GROUP_PARTIES, 0, false},
    {"起诉状", "必填内容齐全，必备证据不缺；原件在起草时核验", GROUP_COMPLAINT, BASIS_RECORDS,
     false},
};

const char *screening_rule_missing_input_message(const struct screening_rule *rule,
                                                 unsigned                     available_inputs)
{
    static const struct {
        enum input_required_by_screening_rule available_inputs;
        const char                           *message;
    } lacks[] = {
        {BASIS_SUIT, "须先处理导致暂不能起诉的问题"},
        {BASIS_RECORDS, "有记录正在存证"},
        {BASIS_BALANCES, "有借据无账面余额可供核对"},
        {BASIS_NOTICE, "无已送达的催收或提前到期通知，只能自到期日起算"},
        {BASIS_SIGNATURE, "合同无可信的电子签名，请查看原件"},
        {BASIS_CLAUSE, "缺少争议解决条款的文本，请查看合同"},
    };
    const unsigned missing = (rule->required_inputs | BASIS_SUIT) & ~available_inputs;
    for (size_t i = 0; i < COUNT_OF(lacks); i++)
        if ((missing & lacks[i].available_inputs) != 0) return lacks[i].message;
    return NULL;
}

const struct screening_rule *screening_get_all_rules(size_t *n)
{
    *n = COUNT_OF(groups);
    return groups;
}
