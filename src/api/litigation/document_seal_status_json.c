#include "api/litigation/document_seal_status_json.h"

#include <stdio.h>

#include "api/ui_action_button.h"
#include "app/litigation/filing/suit_gate.h"
#include "app/litigation/lists/suit_court_status.h"
#include "app/litigation/filing/stamped_page_scans.h"
#include "app/litigation/suit/suit_versions.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "core/base64.h"
#include "document/court_document_pdf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define SCAN_HINT "彩色扫描，200 至 300 dpi；PDF，单页的也可以是 JPEG 或 PNG。"
#define SEAL_SAYS "在每份文书落款处加盖原告电子印章。用印将登记备查。"
#define UNSIGNED_SAYS                                                                              \
    "授权委托书的“负责人（签字）”栏仍为空："                                                       \
    "如需签字，请打印、签字、盖章后通过“上传盖章件”替换。"

/* The context for encoding the seal status of a suit's or motion's documents as JSON. */
struct stamping_status_json_context {
    const struct stamping_status_request_context *page;
    const struct suit_seal_checklist             *seals;
    /* True if it is too late to put the bank's official seal on the documents of this suit or
     * motion. Ignored while the documents can still be sent to a court. */
    bool                                          is_past_sealing;
    /* The documents are approved, and can still be sent to a court. */
    bool                                          is_approved_and_sendable;
    bool                                          may_seal;
    /* True if staff uploaded some documents as scans of hand-stamped paper. */
    bool                                          has_stamped_scans;
};

static json_t *request_body_to_restamp_document(const struct stamping_status_json_context *r,
                                                const struct document_seal_status         *p)
{
    return json_pack("{s:[s], s:s, s:b}", "references", r->seals->suit->reference, "paper", p->name,
                     "again", true);
}

/* --- encoding one document's seal status as JSON ---------------------------------------------- */

static enum gz_err add_stamping_method_to_json(const struct stamping_status_json_context *r,
                                               const struct stamped_document_or_page     *stamped,
                                               json_t                                    *to)
{
    static const char *const method_labels[] = {[SEAL_SIGNED] = "电子印章，签名已核验",
                                                [SEAL_STAMPED] =
                                                    "扫描件，系统已比对文字并检出红色印章",
                                                [SEAL_STAFF_VERIFIED] = "扫描件，经本人人工确认"};
    struct account           by;
    const struct date        on = date_in_beijing((struct time){stamped->stamped_ms / 1000, 0});
    if (stamped->state > SEAL_STAFF_VERIFIED) return GZ_CORRUPT;
    TRY(account_get_by_id(r->page->l->db, stamped->stamped_by, &by));
    json_object_set_new(to, "how",
                        json_sprintf("%s %d月%d日：%s", by.person, on.month, on.day,
                                     method_labels[stamped->state]));
    if (stamped->position_in_scan > 0)
        json_object_set_new(to, "sheet", json_integer(stamped->position_in_scan));
    return GZ_OK;
}

static const struct form_field scan_field = {"file", "扫描件", TYPED_FILE, .hint = SCAN_HINT};

static json_t *actions_for_unverified_stamped_scan_json(
    const struct stamping_status_json_context *r, const struct document_seal_status *p,
    const struct document_scan_status *scan_status)
{
    json_t *actions = json_array();
    if (!r->may_seal) return actions;
    if (scan_status->scanned_count > 0 && scan_status->scanned_count == scan_status->page_count) {
        const struct ui_action_button vouch = {
            .key = "vouch",
            .extra_body_fields = request_body_to_restamp_document(r, p),
            .name = "人工确认已盖章",
            .says = "请先点击“查看扫描件”，确认印章盖在落款处、文字与批准的文书一致。"
                    "系统将记录确认人。"};
        json_object_set_new(vouch.extra_body_fields, "seen",
                            json_integer(scan_status->last_scan_ms));
        json_array_append_new(actions, ui_action_button_json(&vouch));
    }
    const struct ui_action_button scan = {.key = "scan",
                                          .extra_body_fields =
                                              request_body_to_restamp_document(r, p),
                                          .name = "补扫所列页面",
                                          .fields = FORM_FIELDS(scan_field)};
    json_array_append_new(actions, ui_action_button_json(&scan));
    return actions;
}

static enum gz_err add_problem_of_stamped_scan_to_json(const struct stamping_status_json_context *r,
                                                       const struct document_seal_status         *p,
                                                       json_t *to)
{
    DEFER(buf_fini) struct buf  text = {0};
    struct document_scan_status sheets;
    TRY(document_scan_status_read(r->page->l->db, r->seals->suit->id, p->text_hash, &sheets));
    if (sheets.scanned_count == 0) TRY(buf_add_all(&text, "缺少", p->title));
    else TRY(document_scan_describe_problems(r->page->l, r->seals->suit, p, &sheets, &text));
    if (sheets.scanned_count > 0)
        json_object_set_new(to, "sheet", json_integer(sheets.first_upload_position));
    json_t *doubt =
        json_pack("{s:s%, s:b, s:o}", "says", text.p, text.n, "has_scan", sheets.scanned_count > 0,
                  "acts", actions_for_unverified_stamped_scan_json(r, p, &sheets));
    return json_put(to, "doubt", doubt);
}

enum seal_display_state {
    NO_SEAL_NEEDED,
    SEALED,
    AWAITING_SEAL,
    SEAL_AFTER_APPROVAL,
    LEFT_UNSEALED
};

static enum seal_display_state seal_display_state_of(const struct stamping_status_json_context *r,
                                                     const struct document_seal_status         *p)
{
    if (!p->needs_seal) return NO_SEAL_NEEDED;
    if (p->sealed_version.state != SEAL_NONE) return SEALED;
    if (r->is_approved_and_sendable) return AWAITING_SEAL;
    return r->is_past_sealing ? LEFT_UNSEALED : SEAL_AFTER_APPROVAL;
}

static enum gz_err add_document_seal_row(const struct stamping_status_json_context *r,
                                         const struct document_seal_status *p, json_t *list)
{
    static const char *const      states[][2] = {[NO_SEAL_NEEDED] = {"none", "无需盖章"},
                                                 [SEALED] = {"sealed", "已盖章"},
                                                 [AWAITING_SEAL] = {"open", "待盖章"},
                                                 [SEAL_AFTER_APPROVAL] = {"later", "批准后盖章"},
                                                 [LEFT_UNSEALED] = {"without", "未盖章"}};
    const enum seal_display_state state = seal_display_state_of(r, p);
    const bool     is_counted = state == AWAITING_SEAL && r->page->count_pages != NULL;
    const unsigned pages = is_counted ? r->page->count_pages(r->page->ctx, r->page->l, p)
                                      : p->sealed_version.page_count;

    json_t *one =
        json_pack("{s:s, s:s, s:b, s:s, s:s, s:i}", "name", p->name, "title", p->title,
                  "is_authority", bytes_starts(bytes_str(p->title), BYTES_LIT(AUTHORITY_TITLE)),
                  "state", states[state][0], "word", states[state][1], "pages", pages);
    TRY(json_append(list, one));
    if (state == SEALED) TRY(add_stamping_method_to_json(r, &p->sealed_version, one));
    const bool is_doubtful =
        p->has_scanned_pages || (state == AWAITING_SEAL && r->has_stamped_scans);
    return r->is_approved_and_sendable && is_doubtful
               ? add_problem_of_stamped_scan_to_json(r, p, one)
               : GZ_OK;
}

/* --- summarising the seals of all documents of a suit or motion ------------------------------- */

static bool has_court_asked_for_missing_seal(const struct suit_status *s)
{
    const json_t *reasons = s->status->supplement.reasons;
    for (size_t i = 0; s->progress.stage == STAGE_SUPPLEMENT && i < json_array_size(reasons); i++)
        if (strcmp(json_member_str(json_array_get(reasons, i), "code"), "signature_missing") == 0)
            return true;
    return false;
}

/* Lists the actions that put the bank's official seal on documents. They are offered for stamped
 * documents too, because a court may reject a seal and a scan may be the wrong one. */
static json_t *buttons_to_stamp_documents_json(const struct stamping_status_json_context *r)
{
    struct form_choice titles[SUIT_PAPERS_MAX + 3] = {{.word = SEAL_OPEN_PAPERS},
                                                      {.word = SEAL_ALL_PAPERS}};
    size_t             n = 2;
    json_t            *actions = json_array();
    if (!r->may_seal) return actions;
    for (const struct document_seal_status *p = r->seals->documents;
         p < r->seals->documents + r->seals->n; p++)
        if (p->needs_seal) titles[n++].word = p->title;
    const bool is_partly = r->seals->unsealed_n > 0 && r->seals->unsealed_n < n - 2;
    const bool has_authority =
        suit_seal_checklist_find_document(r->seals, BYTES_LIT(AUTHORITY_TITLE)) != NULL;
    const struct form_choice *choices = is_partly ? titles : titles + 1;
    const struct form_field   paper = {"paper", "文书", TYPED_CHOICE, .choices = choices,
                                       .initial_value = choices->word};
    struct ui_action_button   offered[] = {
        {.key = "seal",
         .name = "加盖电子印章",
         .says = has_authority ? SEAL_SAYS UNSIGNED_SAYS : SEAL_SAYS,
         .fields = FORM_FIELDS(paper),
         .success_text = "已盖章。"},
        {.key = "scan", .name = "上传盖章件", .fields = FORM_FIELDS(paper, scan_field)}};
    for (size_t i = seal_service_is_configured(r->page->l) ? 0 : 1; i < COUNT_OF(offered); i++) {
        offered[i].extra_body_fields =
            json_pack("{s:[s], s:b}", "references", r->seals->suit->reference, "again", true);
        json_array_append_new(actions, ui_action_button_json(&offered[i]));
    }
    return actions;
}

/* Appends each document to `list`, saying whether it bears the bank's seal. Stamped scans uploaded
 * before `since_ms` count as outdated. */
static enum gz_err add_document_seal_rows(struct stamping_status_json_context *r, int64_t since_ms,
                                          json_t *list)
{
    const struct document_seal_status *papers = r->seals->documents;
    r->may_seal = r->is_approved_and_sendable && account_role_allows(r->page->who, ACT_SUIT_SEAL);
    for (const struct document_seal_status *p = papers; p < papers + r->seals->n; p++)
        r->has_stamped_scans |= p->has_scanned_pages || (p->sealed_version.position_in_scan > 0 &&
                                                         p->sealed_version.stamped_ms > since_ms);
    for (size_t i = 0; i < r->seals->n; i++) TRY(add_document_seal_row(r, &papers[i], list));
    return GZ_OK;
}

static json_t *first_defendant_name_json(const struct suit_seal_checklist *s)
{
    const struct suit_party *first =
        s->n == 0 ? NULL : parsed_suit_get_facts(s->parsed)->defendants.first;
    return first == NULL || first->name.n == 0
               ? json_string("")
               : json_stringn((const char *)first->name.p, first->name.n);
}

enum gz_err suit_seal_summary_build(const struct stamping_status_request_context *v,
                                    const struct suit *s, struct suit_seal_summary *out)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    struct suit_status                                         at;
    DEFER(json_unref) json_t                                  *papers = json_array();
    const enum gz_err e = suit_seal_checklist_read(v->l, s, &seals);
    if (e == GZ_MALFORMED) seals.n = seals.unsealed_n = 0;
    else TRY(e);
    TRY(suit_status_read_with_entries(v->l, &seals.loaded, &at));
    TRY(suit_requires_official_seals(v->l, &seals.loaded, &out->are_seals_required));
    struct stamping_status_json_context r = {
        .page = v,
        .seals = &seals,
        .is_past_sealing = s->state == SUIT_APPROVED || s->state == SUIT_DROPPED,
        .is_approved_and_sendable =
            seals.n > 0 && s->state == SUIT_APPROVED && suit_has_unsent_documents(s, &at)};
    TRY(add_document_seal_rows(&r, s->approved_ms, papers));
    out->awaits_sealing =
        r.is_approved_and_sendable && (!at.is_filed || has_court_asked_for_missing_seal(&at) ||
                                       suit_documents_changed_since_sent(s, &at));
    out->suit_json =
        json_pack("{s:s, s:o, s:b, s:b, s:i, s:O, s:o}", "reference", s->reference, "borrower",
                  first_defendant_name_json(&seals), "waits", out->awaits_sealing, "is_filed",
                  at.is_filed, "unsealed", (int)seals.unsealed_n, "papers", papers, "acts",
                  buttons_to_stamp_documents_json(&r));
    return out->suit_json == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err motion_add_seal_status_to_json(const struct stamping_status_request_context *v,
                                           const struct suit_seal_checklist             *seals,
                                           enum motion_state state, json_t *documents,
                                           json_t *actions)
{
    struct stamping_status_json_context r = {
        .page = v,
        .seals = seals,
        .is_past_sealing = state >= MOTION_APPROVED,
        .is_approved_and_sendable = motion_state_allows_action(state, MOTION_ACTION_SEAL)};
    TRY(add_document_seal_rows(&r, 0, documents));
    DEFER(json_unref) json_t *offered = buttons_to_stamp_documents_json(&r);
    return json_array_extend(actions, offered) == 0 ? GZ_OK : GZ_MEMORY;
}

struct documents_to_seal_selection parse_documents_to_seal(const json_t *body)
{
    const struct bytes paper = json_member_bytes(body, "paper");
    const bool         is_again = json_member_bool(body, "again");
    if (bytes_eq(paper, BYTES_LIT(SEAL_OPEN_PAPERS)))
        return (struct documents_to_seal_selection){0};
    if (bytes_eq(paper, BYTES_LIT(SEAL_ALL_PAPERS)))
        return (struct documents_to_seal_selection){.replaces_seals = is_again};
    return (struct documents_to_seal_selection){is_again, paper};
}

enum gz_err suit_add_document_pdfs_to_json(const struct litigation_context *l, const struct suit *s,
                                           json_t *to, struct buf *why)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    const json_t *papers = json_object_get(to, "papers");
    if (json_array_size(papers) > 0) TRY(suit_seal_checklist_read(l, s, &seals));
    for (size_t i = 0; i < seals.n; i++) {
        DEFER(buf_fini) struct buf   pdf = {0}, text = {0};
        struct document_seal_status *p = &seals.documents[i];
        TRY(p->sealed_version.state == SEAL_NONE
                ? court_document_render_pdf(l->fonts, &p->unrendered_document, &pdf)
                : stamped_pages_decrypt(l, s, &p->sealed_version, &pdf));
        TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&pdf), &text));
        json_t *encoded = json_stringn((const char *)text.p, text.n);
        TRY(json_put(json_array_get(papers, i), "pdf", encoded));
    }
    return suit_gate_pass_download(l, s, why);
}

enum gz_err suit_check_sealing_allowed(const struct litigation_context *l, const struct suit *s,
                                       struct buf *why)
{
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, s);
    struct suit_status                         at;
    TRY(suit_status_read_with_entries(l, &loaded, &at));
    if (!at.is_filed || suit_has_unsent_documents(s, &at)) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "这些文书已提交法院：请在法院要求补正时再盖章");
}
