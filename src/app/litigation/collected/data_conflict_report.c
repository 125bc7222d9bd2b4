#include "app/litigation/collected/data_conflict_report.h"

#include <stdio.h>
#include <stdlib.h>

#include "host/json_type_conversions.h"

void data_conflict_fini(struct data_conflict *c)
{
    json_decref(c->values);
    buf_fini(&c->message);
    buf_fini(&c->facts);
    buf_fini(&c->first_masked);
}

enum gz_err data_conflict_add_fact(struct data_conflict *c, struct bytes fact)
{
    TRY(buf_add(&c->facts, fact));
    return buf_add_str(&c->facts, "\t");
}

/* Appends a phrase with the source's name and its masked value to the conflict's message, and a
 * matching row to c->values. */
static enum gz_err show_source_value(struct data_conflict *c, struct bytes value, json_t *source)
{
    DEFER(buf_fini) struct buf masked = {0};
    const bool                 is_address = c->mask == MASK_ADDRESS;
    if (c->values == NULL) c->values = json_array();
    TRY(mask_add(is_address ? MASK_NONE : c->mask, value, &masked));
    if (value.n == 0) TRY(buf_add_str(&masked, "空"));
    json_t *row = json_pack("{s:s%, s:o}", "value", masked.p, masked.n, "source", source);
    TRY(json_append(c->values, row));
    if (is_address) return GZ_OK;
    if (c->first_masked.n == 0) TRY(buf_add(&c->first_masked, buf_bytes(&masked)));
    c->differs_after_masking |= !bytes_eq(buf_bytes(&c->first_masked), buf_bytes(&masked));
    const char *system = json_string_value(json_object_get(source, "system"));
    TRY(buf_add_all(&c->message, json_array_size(c->values) == 1 ? "：" : "，",
                    system == NULL ? "" : system, "为"));
    return buf_add(&c->message, buf_bytes(&masked));
}

enum gz_err data_conflict_add_source_value(struct data_conflict *c, struct bytes value,
                                           json_t *source)
{
    TRY(show_source_value(c, value, source));
    TRY(mask_add(c->mask, value, &c->facts));
    return buf_add_str(&c->facts, "\t");
}

enum gz_err data_conflict_add_amount(struct data_conflict *c, int64_t fen, json_t *source)
{
    char text[32];
    (void)snprintf(text, sizeof text, "%s%lld.%02lld元", fen < 0 ? "-" : "", llabs(fen) / 100,
                   llabs(fen) % 100);
    TRY(show_source_value(c, bytes_str(text), source));
    return buf_addf(&c->facts, "%lld\t", (long long)fen);
}

enum gz_err data_conflict_add_to_screening(struct screening_results *out, struct data_conflict *c,
                                           const char *remedy)
{
    if (json_array_size(c->values) > 1 && c->mask != MASK_ADDRESS && !c->differs_after_masking)
        TRY(buf_add_str(&c->message, "（差异在脱敏部分）"));
    TRY(screening_results_add_with_reason(out, c->id, buf_bytes(&c->message), remedy));
    struct screening_result *finding = screening_results_last_added(out);
    if (c->is_warning_only) screening_result_make_warning(out, finding);
    finding->values = json_incref(c->values);
    finding->facts = pool_copy_string(&out->pool, buf_bytes(&c->facts));
    return pool_check_for_failed_allocation(&out->pool);
}

const char conflict_outdated_remedy[] = "存证记录已更正，起诉状采用更正后的内容；请通知该系统改正";

struct outdated_external_value_search {
    struct bytes           external;
    conflict_equality_test is_same;
};

static bool matches_value_before_correction(const void *ctx, struct bytes value)
{
    const struct outdated_external_value_search *s = ctx;
    return s->is_same(value, s->external);
}

bool external_value_is_outdated(const struct loan_facts *f, const struct voucher_record *r,
                                const char *field, struct bytes external,
                                conflict_equality_test is_same)
{
    const struct voucher_text value = loan_field_value_and_its_correction(f, r, field);
    const struct outdated_external_value_search s = {external, is_same};
    return value.by != NULL &&
           (value.original.n == 0 || loan_corrected_field_ever_passed_test(
                                         f, r, field, matches_value_before_correction, &s));
}

json_t *describe_record_as_source_of_value(const struct loan_facts     *f,
                                           const struct voucher_record *r)
{
    const struct bytes at = loan_field_value(f, r, "occurred_at");
    const struct bytes kind = r == NULL ? (struct bytes){0} : r->kind_label;
    return json_pack("{s:s, s:s%, s:s%, s:i}", "system", "存证记录", "page",
                     kind.n == 0 ? "" : (const char *)kind.p, kind.n, "at",
                     at.n == 0 ? "" : (const char *)at.p, at.n, "picture", 0);
}

struct bytes collected_value_by_name(const json_t *value_set, const char *name)
{
    return bytes_str(name == NULL ? "" : collected_item_get_value(value_set, name));
}
