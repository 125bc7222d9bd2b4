#include "app/litigation/motion/kinds/enforcement_property.h"

#include <string.h>

#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/judged/outstanding_orders.h"
#include "app/litigation/motion/kinds/enforcement_respondents.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/property/property_state.h"

static enum freeze_state state_of_freezes(const struct motion_builder *loan,
                                          const struct property       *p)
{
    const struct property_list *list = case_property_list(loan->context->history);
    return property_freeze_state(property_main_freeze(list, p, loan->day), loan->day);
}

static bool secures_loan(const struct property *p, const struct motion_builder *loan)
{
    return identifier_list_contains(p->secured_loans, bytes_str(loan->context->history->id));
}

static bool is_of_other_case(const struct motion_builder *loan, const struct property_freeze *f)
{
    const char               *suit = loan->context->suit->reference;
    const struct shared_case *c = shared_case_of_suit(loan->context->history, suit);
    return f->suit[0] != 0 && strcmp(f->suit, suit) != 0 &&
           (c == NULL || shared_case_find_loan(c, f->suit) == NULL);
}

/* A waiting freeze takes effect only when the earlier one ends, so no end is stated for it.
 * LAW 查封规定#26 */
static enum gz_err describe_freeze(const struct motion_builder  *loan,
                                   const struct property_freeze *f, struct buf *out)
{
    const char *word = property_freeze_word(f->kind, f->name);
    TRY(buf_add_str(out, out->n > 0 ? "，" : ""));
    if (property_freeze_state(f, loan->day) == FREEZE_LAPSED)
        return buf_add_all(out, "原", word, "期限已届满");
    TRY(buf_add_all(out, is_of_other_case(loan, f) ? "另案已" : "已", f->is_waiting ? "轮候" : "",
                    word));
    if (f->is_waiting) return GZ_OK;
    if (f->end == FREEZE_END_UNKNOWN) return buf_add_str(out, "，到期日不详");
    return buf_add_all(out, f->end == FREEZE_END_STATED ? "，期限至" : "，期限最长至",
                       format_date_for_display(f->until).text);
}

static enum gz_err describe_rights(const struct motion_builder *loan, const struct property *p,
                                   struct buf *out)
{
    const struct property_list *list = case_property_list(loan->context->history);
    if (secures_loan(p, loan) && !p->is_undescribed)
        TRY(buf_add_all(out, "合同约定的", property_security_label(p)));
    if (state_of_freezes(loan, p) == FREEZE_LAPSED)
        return describe_freeze(loan, property_main_freeze(list, p, loan->day), out);
    PROPERTY_EACH(f, list, freezes, p)
        if (property_freeze_state(f, loan->day) == FREEZE_STANDS)
            TRY(describe_freeze(loan, f, out));
    return GZ_OK;
}

static enum gz_err describe_lead(const struct motion_builder   *loan,
                                 const struct outstanding_lead *lead, struct buf *out)
{
    const struct property           *p = lead->row;
    DEFER(wiped_buf_fini) struct buf rights = {0};
    DEFER(json_unref) json_t        *names = json_pack("[s]", p->name);
    DEFER(json_unref) json_t        *bare = strip_final_punctuation(names);
    TRY(buf_add_all(out, lead->owners, lead->owners[0] != 0 ? "：" : ""));
    TRY(p->is_undescribed
            ? buf_add_all(out, "合同约定的", property_security_label(p), "，具体情况待查明")
            : buf_add(out, json_string_bytes(json_array_get(bare, 0))));
    TRY(describe_rights(loan, p, &rights));
    return rights.n == 0 ? GZ_OK : buf_addf(out, "（%.*s）", (int)rights.n, (const char *)rights.p);
}

static enum gz_err explain_absence(const struct motion_builder   *loan,
                                   const struct outstanding_lead *lead, struct buf *out)
{
    TRY(buf_add_all(out, "财产线索未列入“", lead->row->name, "”：其所有人"));
    if (lead->cleared == NULL) return buf_add_str(out, "不是被申请人。");
    return buf_add_all(out, lead->cleared->party->label,
                       enforcement_respondents_reason(loan, lead->cleared->standing),
                       state_of_freezes(loan, lead->row) == FREEZE_STANDS
                           ? "。该财产仍在保全中，请核对是否应申请解除。"
                           : "。");
}

/* Under each thing's identifier, kind_data has its standing and then its line, or the reason why it
 * has none. */
static enum lead_standing standing_of(const json_t *kept)
{
    return (enum lead_standing)json_integer_value(json_array_get(kept, 0));
}

static bool has_line(enum lead_standing standing)
{
    return standing != LEAD_OF_STRANGER && standing != LEAD_IS_CLEARED;
}

static const json_t *find_kept(const struct motion_builder *d, const struct property *p)
{
    return json_object_get(d->kind_data, p->id);
}

enum gz_err enforcement_property_add_loan(struct motion_builder       *d,
                                          const struct motion_builder *loan)
{
    if (d->kind_data == NULL) d->kind_data = json_object();
    POOL_EACH(lead, loan->debt.left->leads) {
        DEFER(wiped_buf_fini) struct buf text = {0};
        const json_t                    *kept = find_kept(d, lead->row);
        if (kept != NULL && standing_of(kept) >= lead->standing) continue;
        TRY(has_line(lead->standing) ? describe_lead(loan, lead, &text)
                                     : explain_absence(loan, lead, &text));
        TRY(json_put(d->kind_data, lead->row->id,
                     json_pack("[i, o]", (int)lead->standing, json_of_bytes(buf_bytes(&text)))));
    }
    return GZ_OK;
}

static json_t *lines_of_list(const struct motion_builder *d)
{
    json_t     *lines = json_array(), *kept;
    const char *id;
    json_object_foreach(d->kind_data, id, kept)
        if (has_line(standing_of(kept))) json_array_append(lines, json_array_get(kept, 1));
    return lines;
}

/* What was known when the enforcement ended is no reason to resume it. LAW 民诉解释#517 */
static bool has_lead_since(const struct motion_builder *d, const struct loan_event *end)
{
    const struct properties rows = case_property_rows(d->context->history);
    POOL_EACH(p, rows)
        if (date_is_known(p->lead_on) && has_line(standing_of(find_kept(d, p))) &&
            date_to_days(p->lead_on) >= loan_event_days_since_1970(end))
            return true;
    return false;
}

enum gz_err enforcement_property_ask(struct motion_builder *d, const struct loan_event *end)
{
    DEFER(json_unref) json_t *lines = lines_of_list(d);
    const size_t              n = json_array_size(lines);
    const bool                needs_news = end != NULL && !has_lead_since(d, end);
    DEFER(json_unref) json_t *hint =
        json_sprintf("%s每行一项。%s", n > 0 ? "本案“财产”中的各项已列入，无须重填。" : "",
                     needs_news ? "恢复执行须有新发现的财产。"
                     : n == 0   ? "不掌握的可不填，由法院查询。"
                                : "");
    const struct form_field field = {"property",   "财产线索",
                                     TYPED_LINES,  .is_optional = !needs_news,
                                     MOTION_PAGES, .hint = json_string_value(hint)};
    motion_watch_fact_for_changes(d, PROPERTY_FACT, json_incref(lines));
    return motion_add_form_field(d, &field, NULL);
}

void enforcement_property_warn(struct motion_builder *d)
{
    const char *id;
    json_t     *kept;
    json_object_foreach(d->kind_data, id, kept)
        if (!has_line(standing_of(kept)))
            motion_add_reviewer_warning(d, json_incref(json_array_get(kept, 1)));
}

json_t *enforcement_property_lines(const struct motion_builder *d)
{
    DEFER(json_unref) json_t *lines = lines_of_list(d);
    DEFER(json_unref) json_t *typed =
        strip_final_punctuation(json_object_get(d->values, "property"));
    JSON_EACH(line, typed)
        if (json_array_append(lines, line) != 0) return NULL;
    return json_incref(lines);
}
