#include "app/litigation/filing/electronic_seal_client.h"

#include "app/litigation/filing/stamped_scan_upload_queue.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "document/pdf_page_count.h"
#include "document/signature/pdf_seal.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/json_ref.h"
#include "host/json_text.h"

#define ON_PAPER "，或在“盖章”页打印盖章、上传扫描件"

/* The state of sealing one suit's documents through the signing service. */
struct electronic_sealing_job {
    const struct litigation_context  *l;
    const struct account             *by;
    const struct suit_seal_checklist *seals;
    struct http_client               *client;
    size_t                            n;
    struct stamped_document_or_page   sealed[SUIT_PAPERS_MAX];
};
static void sealing_job_fini(struct electronic_sealing_job *o)
{
    for (size_t i = 0; i < o->n; i++) stamped_pages_fini(&o->sealed[i]);
    http_client_free(&o->client);
}

static struct bytes plaintiff_name_of(const struct electronic_sealing_job *o)
{
    return parsed_suit_get_facts(o->seals->parsed)->plaintiff->name;
}

static enum gz_err build_seal_request_json(const struct electronic_sealing_job *o,
                                           const struct document_seal_status *p, struct bytes pdf,
                                           struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct bytes               owner = plaintiff_name_of(o);
    const char                      *reference =
        o->seals->motion_reference != NULL ? o->seals->motion_reference : o->seals->suit->reference;
    TRY(base64_add(BASE64_STD_PADDED, pdf, &text));
    DEFER(json_unref) json_t *request = json_pack(
        "{s:s%, s:s, s:s, s:s, s:s, s:s%}", "seal", owner.p, owner.n, "keyword", SEAL_MARK,
        "reference", reference, "title", p->title, "by", o->by->name, "pdf", text.p, text.n);
    return request == NULL ? GZ_MEMORY : json_add_text(request, out);
}

static enum gz_err refuse_after_seal_service_timeout(struct buf *why)
{
    return refuse(why, GZ_BUSY, "签章服务响应超时，本案未盖章：请稍后重试" ON_PAPER);
}

static enum gz_err call_seal_service(const struct electronic_sealing_job *o, struct bytes body,
                                     struct http_answer *out, struct buf *why)
{
    struct official_seal_config     *s = o->l->sealing;
    DEFER(wiped_buf_fini) struct buf headers = {0};
    const int64_t                    begun_ms = clock_monotonic_ms();
    if (begun_ms < s->fail_fast_until_ms) return refuse_after_seal_service_timeout(why);
    TRY(buf_add_str(&headers, "Content-Type: application/json\r\n"));
    if (s->token.n > 0)
        TRY(buf_addf(&headers, "Authorization: Bearer %.*s\r\n", (int)s->token.n, s->token.p));
    const struct http_client_request r = {.method = "POST",
                                          .url = s->url,
                                          .headers = buf_bytes(&headers),
                                          .body = body,
                                          .timeout_ms = s->timeout_ms,
                                          .body_max = body.n + SEAL_ADDED_MAX};
    const enum gz_err                e = http_client_send(o->client, &r, out);
    if (e == GZ_MEMORY || (e == GZ_OK && out->status == 200)) return e;
    log_line(LOG_WARNING, "seal", "the signing service has not sealed error=%s status=%d",
             err_name(e), out->status);
    if (e == GZ_IO && clock_monotonic_ms() - begun_ms >= s->timeout_ms / 2) {
        s->fail_fast_until_ms = clock_monotonic_ms() + SEAL_SILENCE_MS;
        return refuse_after_seal_service_timeout(why);
    }
    if (e == GZ_OK) (void)buf_addf(why, "签章服务拒绝盖章（答复 %d）", out->status);
    else (void)buf_add_str(why, e == GZ_LIMIT ? "签章服务的答复过长" : "无法连接签章服务");
    return refuse(why, GZ_BUSY, "，本案未盖章：请联系管理员，稍后重试" ON_PAPER);
}

static enum gz_err seal_one_document(struct electronic_sealing_job     *o,
                                     const struct document_seal_status *p, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf           pdf = {0}, request = {0};
    DEFER(http_answer_fini) struct http_answer answer = {0};
    const char                                *fault = "";
    size_t                                     pages = 0;
    TRY(document_render_for_sealing(o->l->fonts, p, &pdf));
    TRY(pdf_count_pages(buf_bytes(&pdf), &pages));
    TRY(build_seal_request_json(o, p, buf_bytes(&pdf), &request));
    TRY(call_seal_service(o, buf_bytes(&request), &answer, why));
    const struct pdf_seal_question q = {buf_bytes(&pdf), buf_bytes(&answer.body),
                                        plaintiff_name_of(o), o->l->sealing->roots, clock_now()};
    const enum gz_err              e = pdf_seal_check(&q, &fault);
    if (e == GZ_MISMATCH) {
        log_line(LOG_ERROR, "seal", "the signing service's answer is refused: %s", fault);
        return refusef(why, GZ_CONFLICT,
                       "签章服务返回的%s不可用（%s），本案未盖章：请联系管理员" ON_PAPER, p->title,
                       fault);
    }
    TRY(e);
    struct stamped_document_or_page *part = &o->sealed[o->n++];
    *part =
        (struct stamped_document_or_page){.suit_id = o->seals->suit->id,
                                          .text_hash = p->text_hash,
                                          .page_count = (unsigned)pages,
                                          .state = SEAL_SIGNED,
                                          .belongs_to_motion = o->seals->motion_reference != NULL};
    return stamped_pages_encrypt(o->l, o->seals->suit, q.answer, part);
}

static enum gz_err seal_selected_documents(struct electronic_sealing_job     *o,
                                           struct documents_to_seal_selection selection,
                                           struct buf                        *why)
{
    const struct document_seal_status *only =
        suit_seal_checklist_find_document(o->seals, selection.document_name);
    if (selection.document_name.n > 0 && only == NULL)
        return refuse(why, GZ_MISSING, "本案需盖章的文书中无此文书");
    TRY(http_client_new(&o->client));
    for (const struct document_seal_status *p = o->seals->documents;
         p < o->seals->documents + o->seals->n; p++) {
        if (only != NULL && p != only) continue;
        if (selection.replaces_seals ? p->needs_seal : document_lacks_required_seal(p))
            TRY(seal_one_document(o, p, why));
    }
    return o->n == 0 ? GZ_OK : sealed_documents_store(o->l, o->by, o->seals->suit, o->sealed, o->n);
}

static enum gz_err check_seal_service_configured(const struct litigation_context *l,
                                                 struct buf                      *why)
{
    if (seal_service_is_configured(l)) return GZ_OK;
    return refuse(why, GZ_MISSING, "本行未接入电子印章：请打印盖章后上传扫描件");
}

enum gz_err seal_documents_via_service(const struct litigation_context *l, const struct account *by,
                                       const struct suit_seal_checklist  *seals,
                                       struct documents_to_seal_selection selection,
                                       struct buf                        *why)
{
    DEFER(sealing_job_fini) struct electronic_sealing_job o = {.l = l, .by = by, .seals = seals};
    TRY(check_seal_service_configured(l, why));
    return seal_selected_documents(&o, selection, why);
}

enum gz_err suit_check_and_seal_documents(const struct litigation_context *l,
                                          const struct account *by, const struct suit *s,
                                          struct documents_to_seal_selection selection,
                                          struct buf                        *why)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    TRY(check_seal_service_configured(l, why));
    TRY(suit_check_documents_may_be_sealed(l, by, s, why));
    TRY(suit_seal_checklist_read(l, s, &seals));
    return seal_documents_via_service(l, by, &seals, selection, why);
}

enum gz_err suit_requires_official_seals(const struct litigation_context *l, struct loaded_suit *s,
                                         bool *out)
{
    DEFER(suit_edits_fini) struct suit_manual_edits_and_court_replies kept = {0};
    TRY(loaded_suit_read_manual_edits(s, &kept));
    *out = official_seals_are_required(l) || kept.promises_stamped_documents;
    return GZ_OK;
}

enum gz_err suit_add_missing_seals_for_filing(const struct litigation_context *l,
                                              const struct account *by, const struct suit *s,
                                              struct buf *why)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    struct scan_batch_queue *piles = l->sealing == NULL ? NULL : l->sealing->scan_batches;
    if (piles != NULL && scan_batch_queue_has_suit(piles, s->id))
        return refuse(why, GZ_CONFLICT, "本案的盖章扫描件仍在识别中：请在识别完成后提交");
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, s);
    bool                                       is_required = false;
    TRY(suit_requires_official_seals(l, &loaded, &is_required));
    if (!is_required) return GZ_OK;
    const enum gz_err e = suit_seal_checklist_read(l, s, &seals);
    /* A suit whose documents cannot be generated needs no error here, because building its filing
     * will report that. */
    if (e == GZ_MALFORMED) return GZ_OK;
    if (e != GZ_OK || seals.unsealed_n == 0) return e;
    if (!seal_service_is_configured(l)) return refuse_for_missing_seals(&seals, why);
    return seal_documents_via_service(l, by, &seals, (struct documents_to_seal_selection){0}, why);
}
