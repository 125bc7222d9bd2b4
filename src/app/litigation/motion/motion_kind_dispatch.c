#include "app/litigation/motion/motion_kind_dispatch.h"

#include <stdio.h>

#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/motion/kinds/corrected_defendants.h"
#include "app/litigation/motion/kinds/enforcement_property.h"
#include "app/litigation/motion/kinds/motion_document_json.h"
#include "app/litigation/motion/kinds/motion_applicant.h"
#include "app/litigation/motion/kinds/copy_attachment_as_pdf.h"
#include "app/litigation/motion/kinds/routine_balances.h"
#include "app/requested_settlement_json.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_claim_calculation.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define APPLICANT_FACT "本行的负责人、代理人或地址"

static const struct motion_kind_definition *const kinds[MOTION_KINDS] = {
    [MOTION_AMENDMENT] = &amendment_rules,   [MOTION_EVIDENCE] = &evidence_rules,
    [MOTION_WITHDRAWAL] = &withdrawal_rules, [MOTION_PRESERVATION] = &preservation_rules,
    [MOTION_APPEAL] = &appeal_rules,         [MOTION_ENFORCEMENT] = &enforcement_rules,
    [MOTION_SETTLEMENT] = &settlement_rules, [MOTION_OPINION] = &opinion_rules,
    [MOTION_REPLY] = &reply_rules,           [MOTION_STATEMENT] = &statement_rules,
};

const char *motion_kind_code(enum motion_kind kind)
{
    return kinds[kind]->code;
}

const char *motion_kind_title(enum motion_kind kind)
{
    return kinds[kind]->title;
}

bool motion_kind_from_code(struct bytes code, enum motion_kind *out)
{
    for (enum motion_kind kind = 0; kind < MOTION_KINDS; kind++) {
        if (!bytes_eq(code, bytes_str(kinds[kind]->code))) continue;
        *out = kind;
        return true;
    }
    return false;
}

/* --- building a motion's form and text -------------------------------------------------------- */

static bool motion_states_judged_debt(enum motion_kind kind)
{
    return kind == MOTION_ENFORCEMENT || kind == MOTION_PRESERVATION || kind == MOTION_STATEMENT;
}

/* A draft is checked as of its own day, on which a later stop or balance changes no figure. */
static void watch_stops_and_balances(struct motion_builder *d)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(d->context->history, d->context->suit->reference);
    DEFER(json_unref) json_t *facts = json_array();
    POOL_EACH(stop, suit->judged.stops)
        json_array_append_new(facts, json_string(debt_stop_key_of(stop).text));
    POOL_EACH(e, suit->entries)
        if ((e->kind == ENTRY_IS_BALANCE_APPROVAL || e->kind == ENTRY_IS_NO_CHANGE ||
             e->kind == ENTRY_IS_STOP || e->kind == ENTRY_IS_DEDUCTION) &&
            !routine_balances_is_later_approval(d->context, e))
            json_array_append_new(facts, json_boolean(e->is_in_force));
    if (suit->judged.balance != NULL)
        json_array_append_new(facts, json_string(suit->judged.balance->entry->record));
    if (json_array_size(facts) > 0)
        motion_watch_fact_for_changes(d, "余额核定", json_incref(facts));
}

static enum gz_err warn_of_stopped_sum(struct motion_builder *d)
{
    DEFER(wiped_buf_fini) struct buf        text = {0};
    const struct debt_suit_and_party_filter scope = {.suit = d->context->suit->reference};
    struct loan_debt                        debt;
    const enum gz_err e = stopped_debt_provisional(d->context->history, scope, d->day, &debt);
    if (e != GZ_OK || debt.stop == NULL) return e == GZ_CORRUPT ? GZ_OK : e;
    TRY(debt_append_stop_text(&debt, &text));
    TRY(buf_add_str(&text, "申请书按暂计金额起草，可能与实际欠款不符。"));
    motion_add_reviewer_warning(d, json_of_bytes(buf_bytes(&text)));
    return GZ_OK;
}

static const char *obstacle_of_entered_suit(const struct motion_suit_context *m)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(m->history, m->suit->reference);
    if (!suit->is_entered) return NULL;
    if (suit->court[0] == 0) return "受诉法院未登记：请在“案件动态”中更正“已在窗口起诉”，填写法院";
    return suit_settings_for_branch(m->l->settings, m->facts) == NULL
               ? "该支行的原告尚未设置：请分行复核人在“设置”中补填"
               : NULL;
}

/* An amendment is left out, because it is how the court learns of a correction. */
static bool names_other_side(enum motion_kind kind)
{
    return kind == MOTION_PRESERVATION || kind == MOTION_APPEAL || kind == MOTION_ENFORCEMENT ||
           kind == MOTION_SETTLEMENT;
}

/* Checks that the suit allows this kind of motion, and builds its form. The caller sets d->context,
 * d->day, d->answers and d->why. */
static enum gz_err build_form_for_motion_kind(struct motion_builder *d, enum motion_kind kind)
{
    if (motion_latest_suit_event(d, ON(FILED)) == NULL)
        return refuse(d->why, GZ_CONFLICT, "法院尚未收到本案：如需修改，请重新起草");
    if (d->file.parties == NULL) TRY(court_case_file_of_suit(d->context, &d->file));
    if (d->file.lacks_complaint && (kind == MOTION_AMENDMENT || kind == MOTION_EVIDENCE))
        return refuse(d->why, GZ_CONFLICT, "系统没有本案的起诉状和证据清单：请自行起草并提交法院");
    const char *obstacle = obstacle_of_entered_suit(d->context);
    if (obstacle != NULL) return refuse(d->why, GZ_CONFLICT, obstacle);
    if (json_object_get(d->file.parties, "plaintiff") == NULL)
        return refuse(d->why, GZ_CONFLICT,
                      "本行缺少本案的起诉材料，无法生成申请书：请自行起草并提交法院");
    d->form = json_pack("{s:s, s:[]}", "name", kinds[kind]->button_label, "fields");
    d->values = json_object();
    d->dependencies = json_object();
    if (d->form == NULL || d->values == NULL || d->dependencies == NULL) return GZ_MEMORY;
    static const char *const watched[][2] = {
        {"受诉法院", "court"}, {"案号", "case_number"}, {"法院登记的被告", "defendants"}};
    for (size_t i = 0; i < COUNT_OF(watched); i++)
        motion_watch_fact_for_changes(d, watched[i][0],
                                      json_incref(json_object_get(d->file.parties, watched[i][1])));
    if (names_other_side(kind))
        motion_watch_fact_for_changes(d, "被告的更正", corrected_defendants_describe(d));
    if (motion_states_judged_debt(kind)) watch_stops_and_balances(d);
    TRY(kinds[kind]->build_form(d));
    return d->has_invalid_answers ? GZ_MALFORMED : GZ_OK;
}

enum gz_err motion_build_form_reusing_case_file(const struct motion_suit_context *m,
                                                enum motion_kind kind, struct court_case_file *file,
                                                json_t **out, struct buf *why)
{
    DEFER(motion_builder_fini) struct motion_builder d = {
        .context = m, .day = m->today, .file = *file, .why = why};
    const enum gz_err e = build_form_for_motion_kind(&d, kind);
    *file = d.file;
    d.file = (struct court_case_file){0};
    if (e == GZ_OK) *out = json_incref(d.form);
    return e;
}

enum gz_err motion_build_form(const struct motion_suit_context *m, enum motion_kind kind,
                              json_t **out, struct buf *why)
{
    DEFER(court_case_file_fini) struct court_case_file file = {0};
    return motion_build_form_reusing_case_file(m, kind, &file, out, why);
}

static void read_applicant(struct motion_builder *d)
{
    d->applicant = bank_particulars_read(d->context->l->settings, d->context->facts, d->file.sent);
    motion_watch_fact_for_changes(d, APPLICANT_FACT, json_incref(d->applicant.plaintiff));
}

enum gz_err motion_compose(const struct motion_suit_context *m, enum motion_kind kind,
                           const json_t *answers, json_t **motion_json, struct buf *why)
{
    DEFER(json_unref) json_t                        *none = json_object();
    DEFER(motion_builder_fini) struct motion_builder d = {
        .context = m, .day = m->today, .answers = answers != NULL ? answers : none, .why = why};
    TRY(build_form_for_motion_kind(&d, kind));
    read_applicant(&d);
    d.text = json_pack("{s:o, s:O, s:[], s:[], s:[], s:{}}", "day", json_of_date(d.day), "basis",
                       d.dependencies, "figures", "notices", "papers", "line");
    if (d.text == NULL) return GZ_MEMORY;
    if (motion_states_judged_debt(kind)) TRY(warn_of_stopped_sum(&d));
    DEFER(json_unref) json_t *corrections =
        names_other_side(kind) ? corrected_defendants_describe(&d) : NULL;
    JSON_EACH(warning, corrections) motion_add_reviewer_warning(&d, json_incref(warning));
    TRY(kinds[kind]->write_text(&d));
    /* An application for enforcement has the letters among its listed attachments. */
    DEFER(json_unref) json_t *letters = json_array();
    if (d.applicant.is_changed && kind != MOTION_ENFORCEMENT)
        TRY(motion_applicant_write_letters(&d, letters));
    TRY(motion_add_documents(&d, letters));
    TRY(motion_applicant_warn(&d));
    *motion_json = json_incref(d.text);
    return GZ_OK;
}

/* --- detecting an outdated draft -------------------------------------------------------------- */

/* Returns true if one of the motion's `items` (evidence or assets) has a number that another motion
 * has meanwhile given to a different item. Items are compared by the JSON field
 * `compared_field`. */
static bool is_item_number_taken_by_other_motion(const json_t *items, const json_t *items_by_number,
                                                 const char *compared_field)
{
    JSON_EACH(item, items) {
        char key[24];
        (void)snprintf(key, sizeof key, "%lld", (long long)json_member_int(item, "number"));
        const json_t *taken = json_object_get(items_by_number, key);
        if (json_is_object(taken)) taken = json_object_get(taken, compared_field);
        if (taken != NULL && !json_equal(taken, json_object_get(item, compared_field))) return true;
    }
    return false;
}

/* Returns the key of the first fact that the motion's draft depends on and that has changed since,
 * or NULL. The key is borrowed from d. */
static const char *find_fact_changed_since_draft(const struct motion_builder *d,
                                                 const json_t *motion_json, const json_t *basis)
{
    const char *key;
    json_t     *now;
    json_object_foreach(d->dependencies, key, now) {
        const json_t *then = json_object_get(basis, key);
        /* A draft of an older release states the suit's particulars without noting them. */
        if (then == NULL && strcmp(key, APPLICANT_FACT) == 0 && !d->applicant.is_changed) continue;
        /* Nor does it note the property, so it holds only while there is none to name. */
        if (then == NULL && strcmp(key, PROPERTY_FACT) == 0 && json_array_size(now) == 0) continue;
        if (!json_equal(now, then)) return key;
    }
    if (is_item_number_taken_by_other_motion(json_path_get(motion_json, "line/evidence"),
                                             d->file.evidence, "sm3"))
        return "证据的序号";
    return is_item_number_taken_by_other_motion(json_path_get(motion_json, "line/things"),
                                                d->file.assets, "name")
               ? "财产的序号"
               : NULL;
}

/* Returns the label shown to users for a fact whose change has made a draft motion outdated. */
static const char *display_label_of_changed_fact(const char *key)
{
    if (strcmp(key, "判项或者收回的钱") == 0) return "判项、回款或欠款数额";
    return strcmp(key, "法院还没有的证据") == 0 ? "尚未提交法院的证据" : key;
}

/* Sets d->payments to the repayments in a stored draft's `basis`, if those that were added since
 * total at most LOAN_LITTLE_FEN. The motion stays true as of its day, so a sweep undoes no work. */
static enum gz_err overlook_small_payments(struct motion_builder *d, const json_t *basis)
{
    json_t *known = json_object_get(basis, "还款记录");
    size_t  kept = 0;
    int64_t added_fen = 0;
    if (known == NULL) return GZ_OK;
    TRY(motion_read_payments(d));
    JSON_EACH(payment, d->payments) {
        if (json_equal(payment, json_array_get(known, kept))) kept++;
        else added_fen += json_integer_value(json_array_get(payment, 1));
    }
    if (kept < json_array_size(known) || added_fen > LOAN_LITTLE_FEN) return GZ_OK;
    json_decref(d->payments);
    d->payments = json_incref(known);
    return GZ_OK;
}

enum gz_err motion_check_up_to_date(const struct motion_suit_context *m, enum motion_kind kind,
                                    const json_t *motion_json, struct buf *why)
{
    DEFER(loan_history_free) struct loan_history    *earlier = NULL;
    struct motion_suit_context                       as_drafted = *m;
    DEFER(motion_builder_fini) struct motion_builder d = {.context = &as_drafted, .why = why};
    if (motion_states_judged_debt(kind) && routine_balances_may_exist(m)) {
        TRY(loan_history_build_for_suit(m->l, m->loaded, m->facts, m->today, &earlier));
        as_drafted.history = earlier;
        routine_balances_overlook(&as_drafted, earlier);
    }
    if (date_decode(json_member_bytes(motion_json, "day"), &d.day) != GZ_OK) return GZ_CORRUPT;
    const json_t *basis = json_object_get(motion_json, "basis");
    TRY(overlook_small_payments(&d, basis));
    TRY(build_form_for_motion_kind(&d, kind));
    read_applicant(&d);
    const char *key = find_fact_changed_since_draft(&d, motion_json, basis);
    if (key == NULL) return GZ_OK;
    return refuse_all(why, GZ_CONFLICT, "起草后，", display_label_of_changed_fact(key),
                      "发生变化：请重新起草，再由另一人复核");
}

/* --- rendering a motion's documents and filing data for the court ----------------------------- */

enum gz_err motion_render_each_document(const struct litigation_context *l,
                                        const json_t *motion_json, motion_paper_visitor visit,
                                        void *ctx)
{
    JSON_EACH(kept, json_object_get(motion_json, "papers")) {
        DEFER(wiped_buf_fini) struct buf pdf = {0};
        const json_t                    *copy = json_object_get(kept, "copy");
        TRY(copy != NULL ? attachment_copy_as_pdf(l, copy, &pdf)
                         : motion_document_to_pdf(l->fonts, kept, &pdf));
        const struct motion_document_pdf paper = {
            json_member_str(kept, "slot"), json_member_str(kept, "name"),
            json_member_bool(kept, "needs_seal"), buf_bytes(&pdf)};
        TRY(visit(ctx, &paper));
    }
    return GZ_OK;
}

enum gz_err motion_add_data_to_package(const struct litigation_context *l,
                                       const json_t *motion_json, struct filing_package *p)
{
    DEFER(json_unref) json_t *line = json_deep_copy(json_object_get(motion_json, "line"));
    json_object_del(line, "evidence");
    if (json_object_update(p->filing, line) != 0) return GZ_MEMORY;
    return filing_package_add_evidence(l, json_path_get(motion_json, "line/evidence"), p);
}
