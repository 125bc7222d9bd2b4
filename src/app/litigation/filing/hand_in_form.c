#include "app/litigation/filing/hand_in_form.h"

#include <stdio.h>

#include "app/form/input_form.h"
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/filing/hand_in_repair.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/suit_gate.h"
#include "app/litigation/filing/waiting_filing.h"
#include "app/litigation/history/acts/hand_in.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/suit_claim_amounts.h"
#include "store/db/sql_query_helpers.h"
#include "store/litigation/hand_in_table.h"

enum hand_in_purpose { HAND_IN_COMPLAINT, HAND_IN_SUPPLEMENT, HAND_IN_VERSION_ALONE };

struct hand_in_form {
    const struct litigation_context *l;
    struct loaded_suit              *suit;
    enum hand_in_purpose             purpose;
    struct suit_versions             kept;
    struct memory_pool               pool;
    /* The versions that staff may name, newest first, and their labels, which end with {0}. */
    struct {
        const struct suit_version **all;
        size_t                      n;
    } versions;
    struct {
        struct form_choice *all;
        size_t              n;
    } choices;
    const struct suit_version *named; /* by the answers */
    struct date                on;
    const char                *way;
};
static void hand_in_form_fini(struct hand_in_form *f)
{
    suit_versions_fini(&f->kept);
    pool_fini(&f->pool);
}

/* *out borrows from *text. */
static enum gz_err parse_version(const struct litigation_context *l, const struct suit *version,
                                 struct buf *text, struct parsed_suit **out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    TRY(suit_content_decrypt_suit_json(l->bank, l->db, version, text));
    return suit_parse(buf_bytes(text), out);
}

/* --- what may be entered ---------------------------------------------------------------------- */

static enum gz_err choose_purpose(struct hand_in_form *f, struct buf *why)
{
    struct suit_at_court       c;
    const struct suit_filings *filings;
    if (f->suit->row->state == SUIT_DROPPED)
        return refuse(why, GZ_CONFLICT, "本案已放弃：法院确已收件的，请在“登记进展”中登记为另案");
    TRY(suit_at_court_read(f->l, f->suit, &c));
    TRY(loaded_suit_get_filings_of_kinds(f->suit, 0, &filings));
    if (!c.has_arrived) f->purpose = HAND_IN_COMPLAINT;
    else if (c.route == SUIT_ROUTE_BY_HAND && c.state == COURT_SUPPLEMENT_DUE)
        f->purpose = HAND_IN_SUPPLEMENT;
    else if (hand_in_version_is_unknown(&filings->first_instance->row))
        f->purpose = HAND_IN_VERSION_ALONE;
    else if (suit_route_state_fixes_version(c.state) || c.state == COURT_SUPPLEMENT_DUE)
        return refuse(why, GZ_CONFLICT, "本案已提交法院，无需重复登记");
    else return refuse(why, GZ_CONFLICT, "本案在法院已了结：如需再次起诉，请点击“重新起诉”");
    return GZ_OK;
}

static enum gz_err read_day_of_last_hand_in(const struct hand_in_form *f, struct date today,
                                            struct date *out)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    TRY(loan_history_build_for_suit(f->l, f->suit, NULL, today, &h));
    const struct loan_event *last =
        suit_last_event_of_kinds(h, f->suit->row->reference, ON(FILED) | ON(SUPPLEMENTED));
    *out = last == NULL ? today : last->on;
    return GZ_OK;
}

static enum gz_err offer_version(struct hand_in_form *f, const struct suit_version *v)
{
    DEFER(parsed_suit_free) struct parsed_suit *parsed = NULL;
    DEFER(wiped_buf_fini) struct buf            text = {0}, label = {0};
    char                                        digits[TEXT_U64_SIZE];
    const struct date drafted_on = date_in_beijing((struct time){.s = v->suit.drafted_ms / 1000});
    TRY(parse_version(f->l, &v->suit, &text, &parsed));
    const char *number = text_of_u64(v->suit.version, digits);
    /* A suit that was recovered from its court has no calculation, and no version to name. */
    if (parsed_suit_get_facts(parsed)->result == NULL) return GZ_OK;
    TRY(buf_add_all(&label, "第 ", number, " 版（", iso_date_text_of(drafted_on).text, " 起草，"));
    TRY(money_add_grouped(parsed_suit_get_facts(parsed)->result->total, &label));
    TRY(buf_add_str(&label, " 元）"));
    const struct form_choice choice = {pool_copy_string(&f->pool, buf_bytes(&label)),
                                       pool_copy_string(&f->pool, bytes_str(number))};
    POOL_APPEND(&f->pool, f->versions, &v);
    POOL_APPEND(&f->pool, f->choices, &choice);
    return GZ_OK;
}

static enum gz_err open_form(struct hand_in_form *f, struct date today, struct buf *why)
{
    struct hand_in_row before = {0};
    TRY(choose_purpose(f, why));
    f->on = today;
    if (f->purpose == HAND_IN_VERSION_ALONE) TRY(read_day_of_last_hand_in(f, today, &f->on));
    if (f->purpose == HAND_IN_SUPPLEMENT)
        TRY(hand_in_row_get_newest(f->l->db, f->suit->row->id, &before));
    TRY(suit_version_list(f->l->db, f->suit->row, &f->kept));
    for (size_t i = f->kept.n; i-- > 0;) {
        const struct suit_version *v = &f->kept.all[i];
        if (v->suit.version >= before.version && hand_in_may_name(v, f->on))
            TRY(offer_version(f, v));
    }
    POOL_APPEND(&f->pool, f->choices, &(struct form_choice){0});
    return pool_check_for_failed_allocation(&f->pool);
}

static enum gz_err take_version(struct form_value *v)
{
    struct hand_in_form *f = v->form->ctx;
    f->named = f->versions.all[v->number];
    return GZ_OK;
}

static enum gz_err take_day(struct form_value *v)
{
    ((struct hand_in_form *)v->form->ctx)->on = date_of_days((int32_t)v->number);
    return GZ_OK;
}

static enum gz_err take_way(struct form_value *v)
{
    ((struct hand_in_form *)v->form->ctx)->way = v->field->choices[v->number].word;
    return GZ_OK;
}

/* Only staff know which of several versions they took, so none is preselected. Nor is the only one
 * that is left of a suit whose filed version is unknown. */
static void declare_fields(struct hand_in_form *f, struct form *form)
{
    static const struct form_choice ways[] = {
        {"立案窗口", "counter"}, {"人民法院在线服务", "online_service"}, {"邮寄", "post"}, {0}};
    const bool              is_evident = f->versions.n == 1 && f->purpose != HAND_IN_VERSION_ALONE;
    const struct form_field version = {"version",
                                       "提交的版本",
                                       TYPED_CHOICE,
                                       .is_optional = is_evident && form->body != NULL,
                                       .choices = f->choices.all,
                                       .hint = "仅列出复核通过后下载过的版本。",
                                       .check = take_version};
    const struct form_field on = {"on", "法院收件日", TYPED_DAY,
                                  .hint = "以法院收件凭证所载日期为准。", .check = take_day};
    const struct form_field way = {
        "way", "提交方式", TYPED_CHOICE, .is_optional = true, .choices = ways, .check = take_way};
    const struct form_field proof = {"proof", "收件凭证", TYPED_FILE, .is_optional = true,
                                     .hint = "收件回执，或在线服务的提交截图。"};
    if (is_evident) f->named = f->versions.all[0];
    form_declare_and_read_field(form, &version, is_evident ? f->choices.all[0].word : NULL);
    if (f->purpose == HAND_IN_VERSION_ALONE) return;
    form_declare_and_read_field(form, &on, NULL);
    form_declare_and_read_field(form, &way, NULL);
    form_declare_and_read_field(form, &proof, NULL);
}

enum gz_err hand_in_form_fields(const struct litigation_context *l, struct loaded_suit *s,
                                struct date today, json_t **out)
{
    DEFER(hand_in_form_fini) struct hand_in_form f = {.l = l, .suit = s};
    DEFER(form_fini) struct form                 form = {.today = today, .ctx = &f};
    DEFER(buf_fini) struct buf                   why = {0};
    const enum gz_err                            e = open_form(&f, today, &why);
    *out = NULL;
    if (e != GZ_OK || f.versions.n == 0) return e == GZ_CONFLICT ? GZ_OK : e;
    declare_fields(&f, &form);
    *out = json_incref(form.fields);
    return form.failure;
}

/* --- the entry -------------------------------------------------------------------------------- */

static enum gz_err add_name(struct buf *list, struct bytes name)
{
    if (list->n > 0) TRY(buf_add_str(list, "、"));
    return buf_add(list, name);
}

static enum gz_err list_defendants(const struct loan_history *h, const struct suit_facts *suit,
                                   struct buf *out)
{
    const struct suit_party *all = suit->defendants.first;
    for (const struct suit_party *d = all; d < all + suit->defendants.n; d++) {
        const struct bytes number = d->credit_code.n > 0 ? d->credit_code : d->id_number;
        const char        *key = party_key_by_number_or_name(h, number, d->name);
        TRY(add_name(out, key != NULL ? bytes_str(key) : d->name));
    }
    return GZ_OK;
}

static enum gz_err list_notes(const struct suit_facts *suit, struct buf *out)
{
    const struct suit_note *all = suit->notes.first;
    for (const struct suit_note *n = all; n < all + suit->notes.n; n++)
        if (n->no.n > 0)
            TRY(add_name(out, bytes_str(note_asset_or_party_key_from_name(n->no).text)));
    return GZ_OK;
}

/* An entry without this list claims all collateral, so a suit that claims none must say so. */
static enum gz_err list_collateral(const struct loan_history *h, const struct suit_facts *suit,
                                   struct buf *out)
{
    const struct suit_collateral_item *all = suit->collateral.first;
    POOL_EACH(asset, h->things)
        for (const struct suit_collateral_item *c = all; c < all + suit->collateral.n; c++)
            if (texts_compare_leniently(c->object, bytes_str(asset->name)) == TEXTS_SAME)
                TRY(add_name(out, bytes_str(asset->key)));
    return out->n > 0 ? GZ_OK : buf_add_str(out, ENTERED_NO_ASSET);
}

/* Adds what the version claims, so that its deadlines are those of the same suit filed online. */
static enum gz_err add_claim_to_entry(const struct hand_in_form *f, const struct loan_history *h,
                                      json_t *entry)
{
    DEFER(parsed_suit_free) struct parsed_suit *parsed = NULL;
    DEFER(wiped_buf_fini) struct buf text = {0}, parties = {0}, notes = {0}, things = {0};
    TRY(parse_version(f->l, &f->named->suit, &text, &parsed));
    const struct suit_facts *suit = parsed_suit_get_facts(parsed);
    TRY(list_defendants(h, suit, &parties));
    if (suit->notes.n <= ENTERED_LIST_MAX) TRY(list_notes(suit, &notes));
    TRY(list_collateral(h, suit, &things));
    json_member_set(entry, "parties", buf_bytes(&parties));
    json_member_set(entry, "notes", buf_bytes(&notes));
    json_member_set(entry, "things", buf_bytes(&things));
    json_member_set(entry, "court", suit->court);
    return GZ_OK;
}

/* Commits even if it refuses, because the attempt may have changed the filing's state. */
static enum gz_err abandon_online_filing(struct db *db, const struct suit *s, struct buf *why)
{
    bool is_abandoned;
    DB_BEGIN(db);
    TRY(suit_abandon_filing(db, s, &is_abandoned, why));
    TRY(db_commit(db));
    return is_abandoned ? GZ_OK : GZ_CONFLICT;
}

static enum gz_err store_entry(const struct hand_in_form *f, const struct hand_in_request *r,
                               struct buf *why)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    const struct suit                               *s = f->suit->row;
    const bool                                       is_complaint = f->purpose == HAND_IN_COMPLAINT;
    DEFER(json_unref) json_t                        *entry =
        JSON_OBJECT_OF(PUT("event", is_complaint ? "filed" : "supplemented"), PUT("on", f->on),
                       PUT("suit", s->reference),
                       PUT("reason", json_sprintf("%s提交第 %llu 版", f->way == NULL ? "" : f->way,
                                                  (unsigned long long)f->named->suit.version)));
    if (entry == NULL) return GZ_MEMORY;
    TRY(loan_deadlines_read(f->l, NULL, s->matter_id, date_in_beijing(r->context.now), &loan));
    if (is_complaint) TRY(add_claim_to_entry(f, loan.history, entry));
    if (is_complaint) TRY(abandon_online_filing(f->l->db, s, why));
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        .context = r->context,
        .deadlines = &loan,
        .input = entry,
        .scan = r->proof,
        .handed_in_version = f->named->suit.version,
        .why = why};
    return enter_manual_loan_event(&x);
}

static enum gz_err store_version_alone(const struct hand_in_form *f, const struct account *by,
                                       struct buf *why)
{
    const struct hand_in h = {.db = f->l->db,
                              .by = by,
                              .suit = f->suit->row->reference,
                              .version = f->named->suit.version};
    DB_BEGIN(f->l->db);
    const enum gz_err e = hand_in_name_version(&h);
    TRY(e == GZ_CONFLICT ? refuse(why, e, "本项已由他人办理：请刷新页面") : e);
    return db_commit(f->l->db);
}

static enum gz_err read_answers(struct hand_in_form *f, const struct hand_in_request *r,
                                struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = r->answers,
                                         .today = date_in_beijing(r->context.now),
                                         .ctx = f,
                                         .accepts_json_integers = true};
    TRY(open_form(f, form.today, why));
    if (f->versions.n == 0)
        return refuse(why, GZ_CONFLICT,
                      f->purpose == HAND_IN_VERSION_ALONE
                          ? "本案已提交法院，系统未保留当时的版本：请向法院调取起诉状"
                          : "本案没有复核通过后下载过的版本：请先下载立案材料");
    declare_fields(f, &form);
    TRY(form_finish_and_report_errors(&form, why));
    if (hand_in_may_name(f->named, f->on)) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "“法院收件日”早于该版本的起草日：请核对日期和版本");
}

enum gz_err hand_in_form_submit(const struct litigation_context *l, const struct hand_in_request *r,
                                struct buf *why)
{
    DEFER(suit_fini) struct suit                 s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit   loaded = loaded_suit_init(l->bank, l->db, &s);
    DEFER(hand_in_form_fini) struct hand_in_form f = {.l = l, .suit = &loaded};
    const enum gz_err                            e = suit_get(l->db, r->reference, &s);
    TRY(e == GZ_MISSING ? refuse(why, e, "该编号的案件不存在") : e);
    TRY(hand_in_repair_unread_loan(l, s.matter_id));
    TRY(read_answers(&f, r, why));
    if (f.purpose == HAND_IN_COMPLAINT) TRY(suit_gate_check(l, &s, SUIT_WAY_HAND_IN, why));
    TRY(f.purpose == HAND_IN_VERSION_ALONE ? store_version_alone(&f, r->context.who, why)
                                           : store_entry(&f, r, why));
    TRY(suit_get(l->db, r->reference, &s));
    return suit_check_loan_changes(l, &s);
}
