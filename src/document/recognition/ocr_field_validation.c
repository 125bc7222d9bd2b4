#include "document/recognition/ocr_field_validation.h"

#include "base/check_digit.h"
#include "base/money.h"
#include "compliance/district.h"
#include "document/recognition/recognition.h"
#include "document/recognition/substring_search.h"
#include "litigation/daily_penalty_interest.h"
#include "litigation/statutory_rates.h"

/* An identity number or credit code with a valid check digit is rarely misread, so it needs only
 * this OCR confidence (in percent) to pass without review. */
enum { CHECKED_PERCENT = 50 };
/* A field value of this many bytes (16 Chinese characters) or more is flagged for review unless two
 * OCR readings agree on it. */
enum { LONG_TEXT_MIN = 48 };

void recognised_field_fini(struct recognised_field *v)
{
    buf_fini(&v->text);
    buf_fini(&v->review_reason);
}

struct recognised_fields {
    struct recognised_field *list;
    size_t                   n;
    struct date              today;
};

/* Returns the named field, or NULL if the document type lacks it or it was not found. */
static struct recognised_field *find_filled_field_by_name(const struct recognised_fields *p,
                                                          const char                     *name)
{
    for (size_t i = 0; i < p->n; i++)
        if (p->list[i].text.n > 0 && bytes_eq(p->list[i].name, bytes_str(name))) return &p->list[i];
    return NULL;
}

enum gz_err recognised_field_flag_for_review(struct recognised_field *v, const char *why)
{
    return v->review_reason.n > 0 ? GZ_OK : buf_add_str(&v->review_reason, why);
}

/* Raises the OCR confidence of a field whose value another field confirms. The exception is a value
 * from a PDF's embedded text that differs from the visible page, because that text cannot be
 * trusted. */
static void raise_confidence_of_confirmed_field(struct recognised_field *v)
{
    v->region.is_stamped = false;
    if (v->region.confidence != SHOWN_OTHERWISE && v->region.confidence < RECOGNITION_SURE_PERCENT)
        v->region.confidence = RECOGNITION_SURE_PERCENT;
}

/* --- Validating identity numbers and credit codes by their check digits --- */

static enum gz_err check_id_number(const struct recognised_fields *p, struct recognised_field *v)
{
    struct recognised_field *birth = find_filled_field_by_name(p, "出生日期"),
                            *sex = find_filled_field_by_name(p, "性别");
    const struct bytes number = buf_bytes(&v->text);
    switch (id_number_check(number, p->today)) {
    case CHECK_DIGIT_OK:
    case CHECK_DIGIT_OLD: break;
    case CHECK_DIGIT_BIRTH:
        return recognised_field_flag_for_review(v, "号码中的出生日期不存在，请对照图片");
    default:
        return recognised_field_flag_for_review(v, "校验码错误，可能有一位识别有误，请对照图片");
    }
    if (birth != NULL) {
        char day[DATE_TEXT_SIZE] = "";
        (void)snprintf(day, sizeof day, "%.4s-%.2s-%.2s", (const char *)number.p + 6,
                       (const char *)number.p + 10, (const char *)number.p + 12);
        if (!bytes_eq(buf_bytes(&birth->text), bytes_str(day))) {
            TRY(recognised_field_flag_for_review(birth, "与证件号码中的出生日期不一致"));
            return recognised_field_flag_for_review(v, "与出生日期不一致");
        }
        raise_confidence_of_confirmed_field(birth);
    }
    const bool is_man = (number.p[16] - '0') % 2 == 1;
    if (sex != NULL && bytes_eq(buf_bytes(&sex->text), bytes_str("男")) != is_man)
        return recognised_field_flag_for_review(sex, "与证件号码不一致");
    if (sex != NULL) raise_confidence_of_confirmed_field(sex);
    return GZ_OK;
}

/* Fills in an unreadable birth date or sex from a valid identity number. An identity card prints
 * the words for year, month and day in pale ink, so OCR often misses them. */
static enum gz_err fill_birth_date_and_sex_from_id_number(const struct recognised_fields *p)
{
    const struct recognised_field *v = find_filled_field_by_name(p, "证件号码");
    if (v == NULL || !check_digit_passes(id_number_check(buf_bytes(&v->text), p->today)))
        return GZ_OK;
    const char *number = (const char *)v->text.p;
    for (struct recognised_field *b = p->list; b < p->list + p->n; b++) {
        const bool is_birth = bytes_eq(b->name, bytes_str("出生日期"));
        if (!(is_birth || bytes_eq(b->name, bytes_str("性别"))) ||
            (b->text.n > 0 && !b->is_unparsed))
            continue;
        if (b->text.n == 0) b->region = v->region;
        b->text.n = 0, b->is_unparsed = false;
        TRY(is_birth ? buf_addf(&b->text, "%.4s-%.2s-%.2s", number + 6, number + 10, number + 12)
                     : buf_add_str(&b->text, (number[16] - '0') % 2 == 1 ? "男" : "女"));
    }
    return GZ_OK;
}

static enum gz_err check_credit_code(struct recognised_field *v)
{
    return check_digit_passes(credit_code_check(buf_bytes(&v->text)))
               ? GZ_OK
               : recognised_field_flag_for_review(v, "校验码错误，可能有一位识别有误，请对照图片");
}

/* --- Validating amounts, interest rates and dates --------------------------------------------- */

static enum gz_err check_amount_in_words(const struct recognised_fields *p,
                                         struct recognised_field        *v)
{
    int64_t amount_fen;
    if (financial_numerals_to_fen(buf_bytes(&v->text), &amount_fen) != GZ_OK)
        return recognised_field_flag_for_review(v, "不是完整的大写金额，请对照图片");
    for (size_t i = 0; i < p->n; i++) {
        struct recognised_field *figures = &p->list[i];
        struct money             m;
        if (figures->format != VALUE_MONEY || figures->text.n == 0 || figures->is_unparsed)
            continue;
        if (money_decode(buf_bytes(&figures->text), &m) == GZ_OK && money_fen(m) == amount_fen) {
            raise_confidence_of_confirmed_field(v);
            raise_confidence_of_confirmed_field(figures);
            return GZ_OK;
        }
        TRY(recognised_field_flag_for_review(figures, "与大写金额不一致"));
        return recognised_field_flag_for_review(v, "与小写金额不一致");
    }
    return GZ_OK;
}

/* Fills in an unreadable amount from the amount in words (大写金额), and flags it. Bank slips print
 * each digit in its own box, which OCR reads poorly. */
static enum gz_err fill_amount_from_amount_in_words(const struct recognised_fields *p)
{
    const struct recognised_field *capitals = find_filled_field_by_name(p, "大写金额");
    int64_t                        amount_fen;
    char                           digits[MONEY_TEXT_SIZE];
    if (capitals == NULL ||
        financial_numerals_to_fen(buf_bytes(&capitals->text), &amount_fen) != GZ_OK)
        return GZ_OK;
    for (struct recognised_field *v = p->list; v < p->list + p->n; v++) {
        if (!bytes_eq(v->name, bytes_str("金额")) || (v->text.n > 0 && !v->is_unparsed)) continue;
        v->text.n = 0, v->is_unparsed = false, v->region = capitals->region;
        TRY(buf_add_str(&v->text, money_encode(money_of_fen(amount_fen), digits)));
        v->review_reason.n = 0;
        TRY(recognised_field_flag_for_review(v, "未识别出小写金额，已按大写金额填写：请对照图片"));
    }
    return GZ_OK;
}

static enum gz_err check_date_order(const struct recognised_fields *p, const char *start_field,
                                    const char *end_field)
{
    struct recognised_field *a = find_filled_field_by_name(p, start_field),
                            *b = find_filled_field_by_name(p, end_field);
    struct date from, to;
    if (a == NULL || b == NULL || date_decode(buf_bytes(&a->text), &from) != GZ_OK ||
        date_decode(buf_bytes(&b->text), &to) != GZ_OK || date_to_days(from) < date_to_days(to))
        return GZ_OK;
    return recognised_field_flag_for_review(b, "不在起始日期之后，请对照图片");
}

/* An identity card is valid for 5, 10 or 20 years, or indefinitely (居民身份证法#5). */
static enum gz_err check_id_card_validity_period(const struct recognised_fields *p)
{
    struct recognised_field *a = find_filled_field_by_name(p, "有效期起"),
                            *b = find_filled_field_by_name(p, "有效期止");
    struct date from, to;
    if (a == NULL || b == NULL) return GZ_OK;
    if (b->is_unparsed)
        return recognised_field_flag_for_review(a, "只识别出一个日期，可能是截止日期，请对照图片");
    if (date_decode(buf_bytes(&a->text), &from) != GZ_OK ||
        date_decode(buf_bytes(&b->text), &to) != GZ_OK)
        return GZ_OK;
    const int years = to.year - from.year;
    if (years == 5 || years == 10 || years == 20) return GZ_OK;
    return recognised_field_flag_for_review(b, "有效期不是 5 年、10 年或 20 年，请对照图片");
}

static enum gz_err flag_expired_document(const struct recognised_fields *p)
{
    struct recognised_field *b = find_filled_field_by_name(p, "有效期止");
    struct date              to;
    if (b == NULL || date_decode(buf_bytes(&b->text), &to) != GZ_OK) return GZ_OK;
    return date_to_days(to) < date_to_days(p->today)
               ? recognised_field_flag_for_review(b, "证件已过有效期")
               : GZ_OK;
}

/* The day of signing is not recognised, so the first day of the term stands for it. */
static bool is_contract_bound_by_surcharge_range(const struct recognised_fields *p)
{
    const struct recognised_field *start = find_filled_field_by_name(p, "起始日");
    struct date                    day;
    return start == NULL || date_decode(buf_bytes(&start->text), &day) != GZ_OK ||
           statutory_surcharge_range_applies(day);
}

/* LAW 中国人民银行关于人民币贷款利率有关问题的通知#3: the penalty rate for overdue loans is 30% to
 * 50% above the agreed rate. A later contract may agree on any rate, but hardly on a lower one. */
static enum gz_err check_penalty_rate_range(const struct recognised_fields *p)
{
    struct recognised_field *rate = find_filled_field_by_name(p, "年利率"),
                            *penalty = find_filled_field_by_name(p, "罚息年利率");
    int64_t agreed = 0, late = 0;
    if (rate == NULL || penalty == NULL) return GZ_OK;
    const bool are_read = rate_parse_percent(buf_bytes(&rate->text), &agreed) == GZ_OK &&
                          rate_parse_percent(buf_bytes(&penalty->text), &late) == GZ_OK;
    if (!is_contract_bound_by_surcharge_range(p))
        return are_read && late >= agreed
                   ? GZ_OK
                   : recognised_field_flag_for_review(penalty, "低于年利率或无法读取，请对照图片");
    const int64_t above = (late - agreed) * PPM;
    if (are_read && above >= agreed * LEGAL_SURCHARGE_MIN_PPM &&
        above <= agreed * LEGAL_SURCHARGE_MAX_PPM)
        return GZ_OK;
    TRY(recognised_field_flag_for_review(rate, "罚息利率不是该利率的 1.3 至 1.5 倍，请对照图片"));
    return recognised_field_flag_for_review(penalty, "不是年利率的 1.3 至 1.5 倍，请对照图片");
}

/* --- Checks on a field's wording and legibility ----------------------------------------------- */

/* Flags a value that ends in an incomplete word. Characters under a stamp or beyond the page edge
 * are lost without lowering the model's confidence in the rest. */
static enum gz_err flag_value_with_truncated_ending(struct recognised_field *v)
{
    static const char *const cut[] = {"人民", "元人", "有限", "责任", "有限公", "责任公"};
    const struct bytes       text = buf_bytes(&v->text);
    bool                     is_cut = false;
    for (size_t i = 0; i < COUNT_OF(cut); i++) is_cut |= bytes_ends(text, bytes_str(cut[i]));
    return is_cut ? recognised_field_flag_for_review(v, "末尾可能缺字，请对照图片") : GZ_OK;
}

/* Flags a value that contains a typical copy annotation. OCR merges text that was written or
 * stamped across a photocopy into the line that it crosses. */
static enum gz_err flag_value_containing_photocopy_note(struct recognised_field *v)
{
    static const char *const phrases[] = {
        "仅用",     "仅供",     "仅限",   "仅作",     "只用于", "只限", "用于办理", "贷款使用",
        "贷款专用", "办理贷款", "复印件", "复印无效", "与原件", "他用", "核对一致", "核对无误"};
    for (size_t i = 0; i < COUNT_OF(phrases); i++)
        if (text_contains_substring(buf_bytes(&v->text), phrases[i]))
            return recognised_field_flag_for_review(v, "可能混入复印件上的批注文字，请对照图片");
    return GZ_OK;
}

static enum gz_err flag_invalid_date(struct recognised_field *v)
{
    const struct bytes text = buf_bytes(&v->text);
    struct date        day;
    if (date_decode(text, &day) == GZ_OK) return GZ_OK;
    if (v->format == VALUE_LAST_DAY && bytes_eq(text, BYTES_LIT("长期"))) return GZ_OK;
    return recognised_field_flag_for_review(v, "该日期不存在，请对照图片");
}

static enum gz_err validate_field_by_its_type(const struct recognised_fields *p,
                                              struct recognised_field        *v)
{
    switch (v->format) {
    case VALUE_ID_NUMBER: return check_id_number(p, v);
    case VALUE_CREDIT_CODE: return check_credit_code(v);
    case VALUE_CAPITALS: return check_amount_in_words(p, v);
    case VALUE_DATE:
    case VALUE_SECOND_DATE:
    case VALUE_LAST_DAY: return flag_invalid_date(v);
    default: return GZ_OK;
    }
}

static enum gz_err flag_garbled_text_or_address(struct recognised_field *v)
{
    if (v->format == VALUE_TEXT || v->format == VALUE_LONG_TEXT || v->format == VALUE_ADDRESS)
        TRY(flag_value_containing_photocopy_note(v));
    if (v->format == VALUE_TEXT || v->format == VALUE_LONG_TEXT)
        return flag_value_with_truncated_ending(v);
    if (v->format != VALUE_ADDRESS || district_end(buf_bytes(&v->text)) > 0) return GZ_OK;
    return recognised_field_flag_for_review(v, "无法识别省、市、区县，请对照图片");
}

static enum gz_err check_legibility(struct recognised_field *v)
{
    const bool has_digit = v->format == VALUE_ID_NUMBER || v->format == VALUE_CREDIT_CODE;
    if (v->text.n == 0)
        return v->is_required ? recognised_field_flag_for_review(v, "未找到，请对照图片填写")
                              : GZ_OK;
    if (v->region.confidence == SHOWN_OTHERWISE)
        return recognised_field_flag_for_review(v, "文件自带的文字和图片上的不一致，请对照图片");
    if (v->region.is_stamped && !has_digit)
        return recognised_field_flag_for_review(v, "被印章覆盖，请对照图片");
    if (v->region.confidence < (has_digit ? CHECKED_PERCENT : RECOGNITION_SURE_PERCENT))
        return recognised_field_flag_for_review(v, RECOGNITION_UNCLEAR);
    if (v->region.is_disputed && v->format == VALUE_LONG_TEXT && v->text.n >= LONG_TEXT_MIN)
        return recognised_field_flag_for_review(
            v, "文字较长且未经两次识别印证，可能漏字或多字：请对照图片");
    return GZ_OK;
}

/* Flags names that contain the character 吉, which may be a misreading: its rare variant 𠮷 is
 * unknown to the OCR models and is read as 吉 with high confidence. Other rare characters, such as
 * 䶮 read as 龚, get low confidence and are flagged already. */
static enum gz_err flag_names_with_misreadable_character(const struct recognised_fields *p)
{
    static const char *const names[] = {"姓名",   "名称",   "法定代表人", "借款人",
                                        "保证人", "付款人", "收款人",     "受送达人"};
    static const char        common[] = "吉", province[] = "吉林";
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        struct recognised_field *v = find_filled_field_by_name(p, names[i]);
        if (v == NULL) continue;
        const uint8_t *at = text_find_substring(buf_bytes(&v->text), bytes_str(common));
        if (at != NULL && text_find_substring(buf_bytes(&v->text), bytes_str(province)) != at)
            TRY(recognised_field_flag_for_review(
                v, "“吉”也可能是“𠮷”，识别无法区分这两个字：请对照图片"));
        v->settled_by_name = v->review_reason.n > 0;
    }
    return GZ_OK;
}

enum gz_err recognised_fields_flag_invalid(struct recognised_field *values, size_t n,
                                           struct date today)
{
    const struct recognised_fields p = {values, n, today};
    for (size_t i = 0; i < n; i++)
        if (values[i].text.n > 0) TRY(validate_field_by_its_type(&p, &values[i]));
    TRY(check_date_order(&p, "有效期起", "有效期止"));
    TRY(check_date_order(&p, "起始日", "到期日"));
    return check_id_card_validity_period(&p);
}

enum gz_err recognised_fields_flag_invalid_or_doubtful(struct recognised_field *values, size_t n,
                                                       struct date today)
{
    const struct recognised_fields p = {values, n, today};
    TRY(fill_birth_date_and_sex_from_id_number(&p));
    for (size_t i = 0; i < n; i++)
        if (values[i].is_unparsed)
            TRY(recognised_field_flag_for_review(&values[i], "无法解析，请对照图片填写"));
    TRY(recognised_fields_flag_invalid(values, n, today));
    TRY(fill_amount_from_amount_in_words(&p));
    for (size_t i = 0; i < n; i++)
        if (values[i].text.n > 0) TRY(flag_garbled_text_or_address(&values[i]));
    TRY(flag_expired_document(&p));
    TRY(check_penalty_rate_range(&p));
    for (size_t i = 0; i < n; i++) TRY(check_legibility(&values[i]));
    return flag_names_with_misreadable_character(&p);
}
