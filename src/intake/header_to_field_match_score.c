#include "intake/header_to_field_match_score.h"

#include <ctype.h>
#include <string.h>

#include "base/text.h"
#include "base/words.h"
#include "intake/header_text.h"
#include "intake/kind_file.h"

enum {
    FOLDED_MAX = 256,
    PART_MIN = 6 /* a field name must have this many bytes to match part of a header */,
    PART_MORE_MAX = 24
};

/* Column headers that banks use for each field, separated by spaces. English ones are in lower
 * case, with abbreviations expanded and without separators. */
// clang-format off
static const struct {
    const char *kind; /* The record type that these header synonyms apply to; "" means all types. */
    const char *fields, *names;
} known_names[] = {
    {"", "contract_no",
     "合同号 借款合同编号 借款合同号 贷款合同编号 贷款合同号 合同号码 协议编号 "
     "contractno contractid loancontractno agreementno"},
    {"", "note_no",
     "借据号 借据号码 贷款借据号 借据 noteno noteid duebillno billno iouno receiptno "
     "loanno loanid"},
    {"", "transaction_no",
     "交易流水号 核心流水号 流水号 transactionno transactionid serialno "
     "transactionserialno"},
    {"", "rate",
     "利率 执行利率 执行年利率 贷款利率 年化利率 rate interestrate annualrate executerate"},
    {"", "term.start",
     "起始日期 合同起始日 合同起始日期 开始日期 生效日期 借款起期 startdate begindate"},
    {"", "term.end",
     "到期日期 合同到期日 合同到期日期 借据到期日 终止日期 借款止期 enddate maturitydate "
     "maturity expirydate duedate"},
    {"", "repayment_method",
     "还款方法 repaymethod repaytype repaymode"},
    {"", "currency",
     "币别 货币 currency"},
    {"", "channel",
     "渠道 交易渠道 channel repaychannel"},
    {"", "lender",
     "贷款机构 贷款行 lender"},
    {"", "sub_branch",
     "支行 经办机构 经办行 机构名称 支行名称 branch branchname"},
    {"", "product",
     "产品名称 贷款品种 productname"},
    {"", "purpose",
     "用途 贷款用途 loanpurpose"},
    {"", "penalty_rate",
     "罚息利率 逾期利率 overduerate"},
    {"", "guarantor.name",
     "担保人 保证人名称 guarantor"},
    {"", "overdue_since",
     "逾期日期 逾期开始日期 overduedate"},
    {"", "file/1",
     "文件 文件名 附件 影像文件 file filename attachment"},
    {"", "occurred_at",
     "交易时间 发生时间 业务时间 交易日期 transactiontime transactiondate eventtime time "
     "timestamp"},
    {"", "borrower.kind",
     "客户类别 借款人类型 customertype borrowertype"},
    {"", "borrower.name subject.name name",
     "客户名称 客户姓名 借款人 借款人姓名 姓名 户名 customername borrowername name"},
    {"", "borrower.id_type id_type",
     "证件种类 idtype certificatetype"},
    {"", "borrower.id_number subject.id_number id_number",
     "身份证号 身份证号码 证件号 idno idcard idcardno certificateno"},
    {"", "borrower.credit_code subject.credit_code credit_code",
     "信用代码 社会信用代码 creditcode uscc"},
    {"", "borrower.phone phone",
     "手机号码 手机 联系电话 电话 phone mobile phoneno mobileno tel"},
    {"", "address",
     "地址 住址 联系地址 address"},
    {"", "role",
     "角色 关系人类型 partytype roletype relationtype"},
    {"loan.contract", "amount",
     "借款金额 贷款金额 授信金额 授信额度 金额 contractamount loanamount"},
    {"loan.contract", "occurred_at",
     "签订时间 签约时间 签订日期 签约日期 签署日期 signtime signdate signedat"},
    {"loan.contract", "file/1",
     "合同影像 合同文件名 contractfile"},
    {"loan.drawdown", "amount",
     "借据金额 发放金额 提款金额 支用金额 金额 出账金额 loanamount drawdownamount "
     "disburseamount putoutamount duebillamount"},
    {"loan.drawdown", "occurred_at",
     "放款日期 发放时间 发放日期 提款时间 提款日期 出账日期 出账时间 drawdowntime drawdowndate "
     "disbursetime disbursedate loantime loandate putoutdate putouttime"},
    {"loan.drawdown", "payee.account",
     "放款账号 入账账号 收款账户 账号 payeeaccountno accountno account"},
    {"loan.drawdown", "payee.name",
     "收款人名称 收款户名"},
    {"loan.repayment", "occurred_at",
     "还款日期 实还日期 入账时间 repaytime repaydate paytime paidat"},
    {"loan.repayment", "principal",
     "本金 实还本金 归还本金 还款本金 已还本金 偿还本金 还本 principalamount "
     "repayprincipal paidprincipal"},
    {"loan.repayment", "interest",
     "利息 实还利息 归还利息 还款利息 已还利息 偿还利息 还息 interestamount repayinterest "
     "paidinterest"},
    {"loan.repayment", "penalty",
     "罚息 实还罚息 归还罚息 已还罚息 逾期利息 penaltyamount penaltyinterest repaypenalty "
     "paidpenalty"},
    {"loan.repayment", "compound",
     "复利 实还复利 复息 compoundamount compoundinterest"},
    {"loan.repayment", "balance",
     "本金余额 贷款余额 借据余额 剩余本金 loanbalance principalbalance balanceamount"},
    {"loan.repayment", "payer.account",
     "还款账号 扣款账号 还款账户 账号 repayaccount repayaccountno accountno account"},
    {"loan.repayment", "reverses",
     "冲正流水号 原流水号 原交易流水号"},
    {"loan.repayment_plan", "instalment",
     "期数 期号 还款期次 period periodno termno installment"},
    {"loan.repayment_plan", "due_date",
     "应还日 计划还款日 还款日 应还款日 plandate"},
    {"loan.repayment_plan", "principal",
     "计划本金 本金 dueprincipal planprincipal"},
    {"loan.repayment_plan", "interest",
     "计划利息 利息 dueinterest planinterest"},
    {"loan.repayment_plan", "occurred_at",
     "生成时间 生成日期 创建时间 创建日期 createtime createdate generatetime generatedate"},
    {"loan.party", "occurred_at",
     "登记时间 登记日期 录入时间 录入日期 创建时间 创建日期 createtime createdate inputtime "
     "inputdate registerdate"},
    {"loan.rate", "rate",
     "新利率 调整后利率 newrate"},
    {"loan.rate", "from",
     "生效日期 effectivedate"},
    {"evidence.correction", "corrects",
     "原事件编号"},
    {"evidence.correction", "field",
     "字段 更正字段"},
    {"evidence.correction", "value",
     "更正后内容 新值"},
    {"evidence.correction", "reason",
     "原因"},
    {"loan.status", "status",
     "贷款状态 借据状态 loanstatus"},
};

static const char event_names[] =
    "事件编号 事件号 唯一编号 记录编号 eventno eventid recordid uuid uniqueid id";
/* Column headers that mean a transaction's serial number. Such a column serves as the row ID if no
 * header names an explicit ID. */
static const char serial_names[] =
    "流水号 交易流水号 业务流水号 核心流水号 核心交易流水号 还款流水号 放款流水号 "
    "serialno transactionno transactionid transactionserialno sequenceno "
    "transactionsequence transactionsequenceno transactionserial";
/* Words in a column header which show that the column identifies a customer, account or branch.
 * Such a column cannot be a row's unique ID. */
static const char party_terms[] =
    "客户 借款人 证件 身份证 账号 卡号 手机 电话 机构 柜员 customer client borrower cif kehu khh "
    "khbh khdm certificate idno idcard account card phone mobile branch teller";
/* Header prefixes that mark an actual value, as opposed to a scheduled one. */
static const char actual_prefixes[] = "实际 实还 实收 实付 实扣 已还 actual paid real";
static const char date_suffixes[] = "日期 日 date day rq riqi";
static const char time_suffixes[] = "时间 时刻 time sj shijian";

/* Abbreviations in English headers, as space-separated pairs of abbreviation=word. */
static const char abbreviations[] =
    "amt=amount dt=date tm=time dttm=time datetime=time num=no nbr=no number=no "
    "int=interest intr=interest intst=interest prin=principal prcp=principal "
    "prnc=principal pri=principal bal=balance pnlt=penalty pen=penalty pnl=penalty "
    "cmpd=compound comp=compound contr=contract cont=contract ctr=contract cntr=contract "
    "cust=customer cst=customer nm=name acct=account acc=account txn=transaction "
    "trx=transaction trans=transaction tran=transaction tx=transaction seq=sequence "
    "ser=serial srl=serial rpy=repay repayment=repay rt=rate cert=certificate typ=type "
    "tp=type chnl=channel chn=channel ccy=currency cur=currency mat=maturity exec=execute "
    "evt=event disb=disburse disbursement=disburse addr=address crt=create "
    "gen=generate reg=register rel=relation act=actual actl=actual mature=maturity";

/* The pinyin spelling of each Chinese character that occurs in common column headers, as
 * character=pinyin pairs. */
static const char syllables[] =
    "合=he 同=tong 编=bian 号=hao 借=jie 据=ju 还=huan 款=kuan 时=shi 间=jian 本=ben "
    "金=jin 额=e 息=xi 罚=fa 余=yu 复=fu 利=li 渠=qu 道=dao 付=fu 账=zhang 核=he 心=xin "
    "交=jiao 易=yi 流=liu 水=shui 事=shi 件=jian 日=ri 期=qi 实=shi 归=gui 已=yi 贷=dai "
    "剩=sheng 放=fang 发=fa 收=shou 年=nian 率=lv 到=dao 起=qi 始=shi 执=zhi 行=xing "
    "客=ke 户=hu 名=ming 称=cheng 姓=xing 类=lei 型=xing 证=zheng 码=ma 身=shen 份=fen "
    "手=shou 机=ji 电=dian 话=hua 签=qian 署=shu 订=ding 约=yue 方=fang 式=shi 文=wen "
    "人=ren 应=ying 次=ci 数=shu 计=ji 划=hua 生=sheng 成=cheng 状=zhuang 态=tai 币=bi "
    "种=zhong 用=yong 途=tu 产=chan 品=pin 逾=yu 天=tian 扣=kou 业=ye 务=wu 唯=wei 一=yi "
    "记=ji 录=lu 信=xin 代=dai 地=di 址=zhi 效=xiao 调=tiao 整=zheng 冲=chong 正=zheng";
// clang-format on

struct normalised_header {
    uint8_t p[FOLDED_MAX];
    size_t  n;
};

static struct bytes normalised_header_bytes(const struct normalised_header *f)
{
    return (struct bytes){f->p, f->n};
}

static void append_lowercased(struct normalised_header *f, struct bytes text)
{
    for (size_t i = 0; i < text.n && f->n < FOLDED_MAX; i++)
        f->p[f->n++] = text.p[i] < 0x80 ? (uint8_t)tolower(text.p[i]) : text.p[i];
}

static bool next_space_separated_word(struct bytes *list, struct bytes *word)
{
    *word = bytes_slice(*list, 0, bytes_find(*list, ' '));
    *list = bytes_slice(*list, word->n + (word->n < list->n), list->n);
    return word->n > 0;
}

/* Looks up `key` in a list of key=value pairs. Returns empty if it is absent. */
static struct bytes look_up_in_key_value_string(const char *pairs, struct bytes key)
{
    for (struct bytes rest = bytes_str(pairs), pair; next_space_separated_word(&rest, &pair);)
        if (bytes_starts(pair, key) && pair.n > key.n && pair.p[key.n] == '=')
            return bytes_slice(pair, key.n + 1, pair.n);
    return (struct bytes){0};
}

static bool is_alnum_or_non_ascii(uint8_t c)
{
    return c >= 0x80 || isalnum(c);
}

/* Normalises a header by lowercasing it and expanding abbreviations: RPY_PRIN_AMT and rpyPrinAmt
 * become repayprincipalamount. */
static struct normalised_header normalise_column_header(struct bytes header)
{
    struct normalised_header whole = {0};
    for (size_t at = 0, end; at < header.n; at = end) {
        struct normalised_header word = {0};
        end = at + 1;
        if (!is_alnum_or_non_ascii(header.p[at])) continue;
        while (end < header.n && is_alnum_or_non_ascii(header.p[end]) &&
               !(islower(header.p[end - 1]) && isupper(header.p[end])))
            end++;
        append_lowercased(&word, bytes_slice(header, at, end));
        const struct bytes meant =
            look_up_in_key_value_string(abbreviations, normalised_header_bytes(&word));
        append_lowercased(&whole, meant.n > 0 ? meant : normalised_header_bytes(&word));
    }
    return whole;
}

/* Returns NAME_SYNONYM if the header spells the Chinese `name` in pinyin, NAME_PINYIN_INITIALS if
 * it has only the pinyin initials, and NAME_NONE otherwise. */
static unsigned score_header_as_pinyin(struct bytes name, struct bytes header)
{
    struct normalised_header full = {0}, initials = {0};
    for (size_t at = 0, before = 0; at < name.n; before = at) {
        (void)text_next_rune(name, &at);
        const struct bytes syllable =
            look_up_in_key_value_string(syllables, bytes_slice(name, before, at));
        if (syllable.n == 0) return NAME_NONE;
        append_lowercased(&full, syllable);
        append_lowercased(&initials, bytes_slice(syllable, 0, 1));
    }
    if (bytes_eq(normalised_header_bytes(&full), header)) return NAME_SYNONYM;
    return bytes_eq(normalised_header_bytes(&initials), header) ? NAME_PINYIN_INITIALS : NAME_NONE;
}

static bool is_header_of_amount(struct bytes header)
{
    return bytes_ends(header, BYTES_LIT("amount")) || bytes_ends(header, BYTES_LIT("金额"));
}

/* 欠息天数 is no amount, although 欠息 is one. */
static bool is_header_of_count(struct bytes header)
{
    return words_any_in(header, WORDS("天数", "月数", "期数", "次数", "笔数", "户数"));
}

/* `type` is that of the field which has the name. */
static unsigned score_header_against_name(struct bytes name, enum field_type type,
                                          struct bytes header, unsigned exact_match_score)
{
    const struct bytes behind =
        bytes_starts(header, name) ? bytes_slice(header, name.n, header.n) : header;
    if (bytes_eq(name, header)) return exact_match_score;
    /* 借据金额 is a sum, although 借据 alone names the note's number. */
    if (type != FIELD_MONEY && is_header_of_amount(header)) return NAME_NONE;
    if (type == FIELD_MONEY && is_header_of_count(header)) return NAME_NONE;
    if (behind.n < header.n &&
        (bytes_eq(behind, BYTES_LIT("amount")) || bytes_eq(behind, BYTES_LIT("金额"))))
        return NAME_SYNONYM;
    if (name.n >= PART_MIN && header.n > name.n &&
        memmem(header.p, header.n, name.p, name.n) != NULL)
        return NAME_PARTIAL + (name.n < PART_MORE_MAX ? (unsigned)name.n : PART_MORE_MAX);
    return name.n > 0 && name.p[0] >= 0x80 && text_is_plain(header)
               ? score_header_as_pinyin(name, header)
               : NAME_NONE;
}

static unsigned higher_score(unsigned a, unsigned b)
{
    return a > b ? a : b;
}

static unsigned score_header_against_names(const char *names, enum field_type type,
                                           struct bytes header, unsigned exact_match_score)
{
    unsigned best = NAME_NONE;
    for (struct bytes rest = bytes_str(names), name; next_space_separated_word(&rest, &name);)
        best = higher_score(best, score_header_against_name(name, type, header, exact_match_score));
    return best;
}

static unsigned score_normalised_header(const struct kind *k, const struct kind_field *f,
                                        struct bytes header)
{
    const struct normalised_header own = normalise_column_header(f->name),
                                   label = normalise_column_header(f->label);
    unsigned                       best = higher_score(
        score_header_against_name(normalised_header_bytes(&label), f->type, header, NAME_EXACT),
        score_header_against_name(normalised_header_bytes(&own), f->type, header, NAME_EXACT));
    for (size_t i = 0; i < COUNT_OF(known_names); i++) {
        bool is_of_field = false;
        for (struct bytes rest = bytes_str(known_names[i].fields), name;
             next_space_separated_word(&rest, &name);)
            is_of_field |= bytes_eq(name, f->name);
        const bool is_of_kind = bytes_eq(bytes_str(known_names[i].kind), k->name);
        if (is_of_field && (is_of_kind || known_names[i].kind[0] == 0))
            best =
                higher_score(best, score_header_against_names(known_names[i].names, f->type, header,
                                                              NAME_SYNONYM + is_of_kind));
    }
    return best;
}

/* Scores how well a column header matches field `f`. If the header is a path such as borrower/name,
 * its last part is also scored alone, but gets at most the score of a synonym. */
static unsigned score_raw_header_for_field(const struct kind *k, const struct kind_field *f,
                                           struct bytes header)
{
    const struct bytes             name = header_text_read(header).name;
    const uint8_t                 *slash = name.n == 0 ? NULL : memrchr(name.p, '/', name.n);
    const struct normalised_header whole = normalise_column_header(name);
    const unsigned                 score =
        whole.n == 0 ? NAME_NONE : score_normalised_header(k, f, normalised_header_bytes(&whole));
    if (slash == NULL) return score;
    const struct normalised_header last =
        normalise_column_header(bytes_slice(name, (size_t)(slash - name.p), name.n));
    const unsigned of_last = score_normalised_header(k, f, normalised_header_bytes(&last));
    return higher_score(score, of_last < NAME_SYNONYM ? of_last : NAME_SYNONYM);
}

unsigned header_score_among_names(const char *names, enum field_type type, struct bytes header)
{
    const struct normalised_header name = normalise_column_header(header_text_read(header).name);
    return score_header_against_names(names, type, normalised_header_bytes(&name),
                                      NAME_SYNONYM + 1);
}

bool header_names_actual_not_scheduled_value(struct bytes header)
{
    const struct normalised_header name = normalise_column_header(header_text_read(header).name);
    for (struct bytes rest = bytes_str(actual_prefixes), word;
         next_space_separated_word(&rest, &word);)
        if (bytes_starts(normalised_header_bytes(&name), word)) return true;
    return false;
}

/* Scores how well a column header matches field `f`. A timestamp field also matches the headers of
 * its date-only variant. In a repayment file, "principal repaid" scores higher than "principal",
 * which may mean the amount due. */
unsigned header_score_for_field(const struct kind *k, const struct kind_field *f,
                                struct bytes header)
{
    const size_t   day = kind_day_field(k, (size_t)(f - k->fields));
    const unsigned of_day =
        day < k->fields_n ? score_raw_header_for_field(k, &k->fields[day], header) : NAME_NONE;
    const unsigned score = higher_score(score_raw_header_for_field(k, f, header),
                                        of_day < NAME_SYNONYM ? of_day : NAME_SYNONYM);
    if (!bytes_eq(k->name, BYTES_LIT("loan.repayment")) ||
        !header_names_actual_not_scheduled_value(header))
        return score;
    const struct bytes name = header_text_read(header).name, really = BYTES_LIT("实际");
    const bool         is_known =
        score >= NAME_SYNONYM ||
        (bytes_starts(name, really) &&
         score_raw_header_for_field(k, f, bytes_slice(name, really.n, name.n)) >= NAME_SYNONYM);
    return is_known ? NAME_EXACT + 1 : score;
}

/* Removes from `name` the first of `suffixes` that it ends with. Returns false if there is none. */
static bool strip_any_suffix(struct normalised_header *name, const char *suffixes)
{
    for (struct bytes rest = bytes_str(suffixes), word; next_space_separated_word(&rest, &word);) {
        if (!bytes_ends(normalised_header_bytes(name), word)) continue;
        name->n -= word.n;
        return true;
    }
    return false;
}

bool headers_are_time_and_date_pair(struct bytes time_header, struct bytes date_header)
{
    struct normalised_header a = normalise_column_header(header_text_read(time_header).name);
    struct normalised_header b = normalise_column_header(header_text_read(date_header).name);
    return strip_any_suffix(&a, time_suffixes) && strip_any_suffix(&b, date_suffixes) &&
           bytes_eq(normalised_header_bytes(&a), normalised_header_bytes(&b));
}

bool header_is_unsuitable_for_row_id(struct bytes header)
{
    struct normalised_header name = normalise_column_header(header_text_read(header).name);
    for (struct bytes rest = bytes_str(party_terms), word; next_space_separated_word(&rest, &word);)
        if (memmem(name.p, name.n, word.p, word.n) != NULL) return true;
    return strip_any_suffix(&name, date_suffixes) || strip_any_suffix(&name, time_suffixes);
}

unsigned header_score_as_row_id(struct bytes header)
{
    const struct normalised_header name = normalise_column_header(header_text_read(header).name);
    return higher_score(score_header_against_names(event_names, FIELD_TEXT,
                                                   normalised_header_bytes(&name), NAME_EXACT),
                        score_header_against_names(serial_names, FIELD_TEXT,
                                                   normalised_header_bytes(&name), NAME_SYNONYM));
}
