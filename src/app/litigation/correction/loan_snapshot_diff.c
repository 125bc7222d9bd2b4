#include "app/litigation/correction/loan_snapshot_diff.h"

#include <string.h>

#include "app/litigation/settings/suit_settings_form.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { ROWS_DESCRIBED_MAX = 8 };

void loan_snapshot_fini(struct loan_snapshot *s)
{
    loan_claim_fini(&s->claim_today);
    loan_claim_fini(&s->claim);
    loan_facts_fini(&s->facts);
    json_decref(s->suit);
    json_decref(s->claim_sums);
    buf_fini(&s->failure_reason);
}

/* --- listing each difference as a label, an old value and a new value ------------------------- */

static const char *json_text_at_path(const json_t *object, const char *path)
{
    const char *text = json_string_value(json_path_get(object, path));
    return text == NULL ? "" : text;
}

static json_t *text_or_none_label(struct bytes text)
{
    return text.n == 0 ? json_string("（无）") : json_stringn((const char *)text.p, text.n);
}

static json_t *json_value_display_text(const json_t *value)
{
    static const char *const role_labels[][2] = {{"borrower", "借款人"},
                                                 {"guarantor", "保证人"},
                                                 {"owner", "抵押人或出质人"},
                                                 {"joint", "连带责任保证"},
                                                 {"general", "一般保证"}};
    const char              *text = json_string_value(value);
    if (json_is_integer(value)) return json_sprintf("%lld", (long long)json_integer_value(value));
    for (size_t i = 0; text != NULL && i < COUNT_OF(role_labels); i++)
        if (strcmp(text, role_labels[i][0]) == 0) return json_string(role_labels[i][1]);
    return text_or_none_label(bytes_str(text == NULL ? "" : text));
}

static json_t *money_display_text(struct money amount)
{
    DEFER(buf_fini) struct buf text = {0};
    if (money_add_grouped(amount, &text) != GZ_OK || buf_add_str(&text, "元") != GZ_OK) return NULL;
    return text_or_none_label(buf_bytes(&text));
}

/* Appends a row that shows an old and a new value, unless they are equal or another row already
 * shows the same two values. Takes ownership of `label`, `before` and `after`. */
static enum gz_err add_difference_row(json_t *rows, json_t *label, json_t *before, json_t *after)
{
    DEFER(json_unref) json_t *row =
        json_pack("{s:o, s:o, s:o}", "what", label, "before", before, "after", after);
    if (row == NULL) return GZ_MEMORY;
    if (json_equal(before, after)) return GZ_OK;
    JSON_EACH(listed, rows)
        if (json_equal(json_object_get(listed, "before"), before) &&
            json_equal(json_object_get(listed, "after"), after))
            return GZ_OK;
    return json_array_append(rows, row) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err loan_diff_add_text_row(const char *label, struct bytes before, struct bytes after,
                                   json_t *rows)
{
    return add_difference_row(rows, json_string(label), text_or_none_label(before),
                              text_or_none_label(after));
}

enum gz_err loan_diff_add_blocking_finding_row(const char *title, struct bytes message,
                                               json_t *rows)
{
    return loan_diff_add_text_row(title, (struct bytes){0}, message, rows);
}

enum gz_err loan_diff_describe_rows(const json_t *rows, struct buf *out)
{
    const size_t n = json_array_size(rows);
    for (size_t i = 0; i < n && i < ROWS_DESCRIBED_MAX; i++) {
        const json_t *row = json_array_get(rows, i);
        TRY(buf_add_all(out, i == 0 ? "" : "；", json_text_at_path(row, "what"), "由“",
                        json_text_at_path(row, "before"), "”变为“", json_text_at_path(row, "after"),
                        "”"));
    }
    return n > ROWS_DESCRIBED_MAX ? buf_addf(out, "等 %zu 处", n) : GZ_OK;
}

/* --- comparing the suit's fields -------------------------------------------------------------- */

struct compared_suit_field {
    const char *path, *label;
};
static const struct compared_suit_field defendant_members[] = {
    {"name", "姓名或名称"},
    {"id_number", "证件号码"},
    {"credit_code", "统一社会信用代码"},
    {"role", "地位"},
    {"phone", "电话"},
    {"address", "住所"},
    {"service_address", "送达地址"},
    {"people", "民族"},
    {"employer", "工作单位"},
    {"post", "职务"},
    {"residence", "经常居住地"},
    {"registered", "注册地"},
    {"type", "类型"},
    {"ownership", "所有制性质"},
    {"head/name", "法定代表人"},
    {"head/post", "法定代表人职务"},
    {"head/phone", "法定代表人电话"},
    {"operator/name", "经营者"},
    {"operator/id_number", "经营者证件号码"},
    {"operator/people", "经营者民族"},
    {"operator/address", "经营者住址"},
    {"guarantee/mode", "保证方式"},
    {"guarantee/months", "保证期间（月）"},
    {"guarantee/max", "最高债权额"},
    {"guarantee/title", "保证合同名称"},
    {"guarantee/signed_on", "保证合同签订日"},
};
static const struct compared_suit_field suit_members[] = {
    {"contract/no", "合同编号"},     {"contract/signed_on", "合同签订日"},
    {"contract/amount", "合同金额"}, {"contract/from", "借款起始日"},
    {"contract/to", "借款到期日"},   {"contract/method", "还款方式"},
    {"contract/bp", "加点（基点）"},
};

static const char *name_of_defendant(const json_t *d)
{
    return json_text_at_path(d, json_object_get(d, "name") != NULL ? "name" : "operator/name");
}

/* Returns the index of defendant d, found by number, or by name if the number has changed. Returns
 * the list's size if there is no match. */
static size_t find_defendant_index(const json_t *list, const json_t *defendant)
{
    static const char *const marks[] = {"credit_code", "id_number", "name", "operator/name"};
    for (size_t k = 0; k < COUNT_OF(marks); k++)
        for (size_t i = 0; i < json_array_size(list); i++)
            if (json_equal(json_path_get(json_array_get(list, i), marks[k]),
                           json_path_get(defendant, marks[k])))
                return i;
    return json_array_size(list);
}

static enum gz_err diff_old_and_new_defendant(const json_t *then, const json_t *now, json_t *rows)
{
    for (size_t i = 0; i < COUNT_OF(defendant_members); i++) {
        const struct compared_suit_field *m = &defendant_members[i];
        TRY(add_difference_row(rows, json_sprintf("被告%s的%s", name_of_defendant(then), m->label),
                               json_value_display_text(json_path_get(then, m->path)),
                               json_value_display_text(json_path_get(now, m->path))));
    }
    return GZ_OK;
}

static json_t *describe_reserved_securities(const json_t *suit)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    JSON_EACH(item, json_object_get(suit, "reserved"))
        if (buf_add_all(&text, text.n == 0 ? "" : "、", json_text_at_path(item, "owner"),
                        json_text_at_path(item, "kind"), "担保") != GZ_OK)
            return NULL;
    return text_or_none_label(buf_bytes(&text));
}

static enum gz_err diff_old_and_new_suit(const json_t *then, const json_t *now, json_t *rows)
{
    DEFER(json_unref) json_t *left = json_copy(json_object_get(then, "defendants"));
    JSON_EACH(d, json_object_get(now, "defendants")) {
        const size_t at = find_defendant_index(left, d);
        TRY(at < json_array_size(left)
                ? diff_old_and_new_defendant(json_array_get(left, at), d, rows)
                : add_difference_row(rows, json_string("被告"), json_value_display_text(NULL),
                                     json_string(name_of_defendant(d))));
        (void)json_array_remove(left, at);
    }
    JSON_EACH(item, left)
        TRY(add_difference_row(rows, json_string("被告"), json_string(name_of_defendant(item)),
                               json_value_display_text(NULL)));
    TRY(add_difference_row(rows, json_string("未主张的担保"), describe_reserved_securities(then),
                           describe_reserved_securities(now)));
    for (size_t i = 0; i < COUNT_OF(suit_members); i++)
        TRY(add_difference_row(rows, json_string(suit_members[i].label),
                               json_value_display_text(json_path_get(then, suit_members[i].path)),
                               json_value_display_text(json_path_get(now, suit_members[i].path))));
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++)
        TRY(add_difference_row(rows, json_string(f->label),
                               text_or_none_label(bytes_str(setting_value_as_text(f, then))),
                               text_or_none_label(bytes_str(setting_value_as_text(f, now)))));
    return GZ_OK;
}

/* Returns, as one text, the loan's parties that the first calculation has and the second lacks. */
static json_t *describe_parties_missing_from_second(const struct loan_calc_result *first,
                                                    const struct loan_calc_result *second)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    for (const struct loan_party *p = first->parties; p < first->parties + first->parties_n; p++) {
        bool is_shared = false;
        for (size_t i = 0; i < second->parties_n; i++)
            is_shared |= bytes_eq(p->role, second->parties[i].role) &&
                         bytes_eq(p->name, second->parties[i].name) &&
                         bytes_eq(p->number, second->parties[i].number);
        if (!is_shared &&
            buf_addf(&text, "%s%.*s%.*s %.*s", text.n == 0 ? "" : "、", (int)p->role.n,
                     (const char *)p->role.p, (int)p->name.n, (const char *)p->name.p,
                     (int)p->number.n, (const char *)p->number.p) != GZ_OK)
            return NULL;
    }
    return text_or_none_label(buf_bytes(&text));
}

enum gz_err loan_snapshot_diff_parties(const struct loan_snapshot *then,
                                       const struct loan_snapshot *now, json_t *rows)
{
    const struct loan_calc_result *a = &then->claim_today.calculation,
                                  *b = &now->claim_today.calculation;
    return add_difference_row(rows, json_string("当事人"),
                              describe_parties_missing_from_second(a, b),
                              describe_parties_missing_from_second(b, a));
}

/* --- comparing the sums owed ------------------------------------------------------------------ */

static json_t *format_claimed_amount_at_path(const json_t *result, const char *json_path)
{
    struct money sum = {0};
    (void)(money_decode(bytes_str(json_text_at_path(result, json_path)), &sum) == GZ_OK);
    return money_display_text(sum);
}

static json_t *total_repaid_display_text(const struct loan_calc_result *a)
{
    int64_t fen = 0;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (e->kind == LOAN_KIND_REPAYMENT && e->use == LOAN_USE_COUNTS)
            fen += loan_sums_total(loan_sums_of_repayment(e));
    return money_display_text(money_of_fen(fen));
}

static json_t *last_interest_day_display_text(const struct loan_calc_result *a)
{
    return json_of_date(date_of_days(date_to_days(a->day) - 1));
}

/* A suit keeps the balance on which it was drafted, while the debt beside it on the page follows
 * each newer one. The suit's sums are then a claim, and must not be called the debt. */
static enum gz_err find_whether_claim_is_debt(const struct loan_claim *claim, bool *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct loan_calc_input           usual = claim->input;
    struct loan_calc_result          debt = claim->calculation;
    const char                      *why;
    bool                             has_balance = false;
    usual.basis = (struct loan_basis){.rule = LOAN_BASIS_USUAL};
    for (size_t i = 0; i < debt.notes_n; i++) has_balance |= debt.notes[i].balances.n > 0;
    if (has_balance && loan_calculate_claim(&usual, &memory, &debt, &why) == GZ_MEMORY)
        return GZ_MEMORY;
    *out = debt.claimed.principal == claim->calculation.claimed.principal &&
           loan_sums_total(debt.claimed) == loan_sums_total(claim->calculation.claimed);
    return GZ_OK;
}

enum gz_err loan_snapshot_diff_sums_owed(const struct loan_snapshot *then,
                                         const struct loan_snapshot *now, json_t *rows)
{
    bool is_debt;
    TRY(find_whether_claim_is_debt(&now->claim, &is_debt));
    const struct compared_suit_field parts[] = {{"principal", is_debt ? "尚欠本金" : "请求的本金"},
                                                {"interest", "利息"},
                                                {"penalty", "罚息"},
                                                {"compound", "复利"}};
    const struct loan_calc_result   *a = &then->claim.calculation, *b = &now->claim.calculation;
    const size_t                     rows_before = json_array_size(rows);
    TRY(add_difference_row(rows,
                           json_string(is_debt ? "欠款合计" : "请求金额（按起诉时的依据续算）"),
                           format_claimed_amount_at_path(then->claim_sums, "total"),
                           format_claimed_amount_at_path(now->claim_sums, "total")));
    const size_t parts_n = json_array_size(rows) == rows_before ? COUNT_OF(parts) : 1;
    TRY(add_difference_row(rows, json_string("累计还款"), total_repaid_display_text(a),
                           total_repaid_display_text(b)));
    for (size_t i = 0; i < parts_n; i++)
        TRY(add_difference_row(rows, json_string(parts[i].label),
                               format_claimed_amount_at_path(then->claim_sums, parts[i].path),
                               format_claimed_amount_at_path(now->claim_sums, parts[i].path)));
    if (now->claim_sums == NULL) return GZ_OK;
    return add_difference_row(rows, json_string("利息算到"), last_interest_day_display_text(a),
                              last_interest_day_display_text(b));
}

/* --- comparing corrected fields of evidence records ------------------------------------------- */

/* Returns the record with this id if a court document or an exhibit may show it, else NULL. */
static const struct voucher_record *find_record_if_shown_to_court(const struct loan_facts *f,
                                                                  struct bytes             id)
{
    static const char *const kinds[] = {"loan.", "identity.check", "image.recognition",
                                        "case.scan"};
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        for (size_t k = 0; k < COUNT_OF(kinds) && bytes_eq(r->id, id); k++)
            if (bytes_starts(r->kind, bytes_str(kinds[k]))) return r;
    }
    return NULL;
}

/* Adds a row with the old and new value of the field that the correction record `c` changes. Does
 * nothing if the corrected record did not exist in `then`, since new records are reported
 * elsewhere. */
static enum gz_err compare_corrected_field(const struct loan_facts     *then,
                                           const struct loan_facts     *now,
                                           const struct voucher_record *c, json_t *rows)
{
    DEFER(wiped_buf_fini) struct buf name = {0};
    const struct voucher_record     *before = find_record_if_shown_to_court(then, c->corrects);
    if (before == NULL || c->corrected_name.n == 0) return GZ_OK;
    TRY(buf_add(&name, c->corrected_name));
    TRY(buf_add_byte(&name, 0));
    const char *field = (const char *)name.p;
    return add_difference_row(
        rows,
        json_sprintf("%.*s记录的%.*s", (int)before->kind_label.n,
                     (const char *)before->kind_label.p, (int)c->corrected_label.n,
                     (const char *)c->corrected_label.p),
        text_or_none_label(loan_field_value(then, before, field)),
        text_or_none_label(
            loan_field_value(now, find_record_if_shown_to_court(now, c->corrects), field)));
}

enum gz_err loan_snapshot_diff_court_documents(const struct loan_snapshot *then,
                                               const struct loan_snapshot *now, json_t *rows)
{
    if (then->suit != NULL && now->suit != NULL)
        TRY(diff_old_and_new_suit(then->suit, now->suit, rows));
    for (size_t i = then->facts.rows.records_n; i < now->facts.rows.records_n; i++)
        TRY(compare_corrected_field(&then->facts, &now->facts, &now->facts.rows.records[i], rows));
    return GZ_OK;
}
