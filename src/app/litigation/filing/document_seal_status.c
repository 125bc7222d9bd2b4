#include "app/litigation/filing/document_seal_status.h"

#include <stdio.h>

#include "app/litigation/filing/review_suit_draft.h"
#include "app/record/loan_text_encryption.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/court_document_pdf.h"
#include "host/host.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"

enum { ABOUT_MAX = 176 };

/* --- finding which of a suit's documents need or have the bank's seal ------------------------- */

void suit_seal_checklist_fini(struct suit_seal_checklist *s)
{
    for (size_t i = 0; i < s->n; i++) wiped_buf_fini(&s->documents[i].pdf);
    parsed_suit_free(&s->parsed);
    loaded_suit_fini(&s->loaded);
}

static bool has_seal_mark(struct bytes text)
{
    return text.n > 0 && memmem(text.p, text.n, SEAL_MARK, strlen(SEAL_MARK)) != NULL;
}

/* Hashes the document's text and decides whether it needs a seal. If the document is a table, only
 * its footer is searched for SEAL_MARK, because a row may happen to quote that text. */
static enum gz_err hash_document_and_check_if_seal_needed(struct document_seal_status *p)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct paper              *of = &p->unrendered_document;
    const struct bytes               parts[] = {of->title, of->head, of->foot};
    const bool is_list = of->kind != PAPER_COMPLAINT && of->kind != PAPER_LETTER;
    TRY(court_document_to_plain_text(of, &text));
    p->needs_seal = has_seal_mark(is_list ? of->foot : buf_bytes(&text));
    TRY(court_document_to_plain_text(&(struct paper){.rows_n = 1, .rows = &of->columns}, &text));
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        TRY(buf_add_byte(&text, 0));
        TRY(buf_add(&text, parts[i]));
    }
    p->text_hash = hash_of(SUITE_GM, buf_bytes(&text));
    return GZ_OK;
}

static void set_unique_document_title(const struct suit_seal_checklist *s,
                                      struct document_seal_status      *p)
{
    const struct paper *of = &p->unrendered_document;
    const struct bytes  title = of->kind == PAPER_COMPLAINT ? BYTES_LIT("起诉状")
                                : of->kind == PAPER_LETTER  ? of->rows[0].cells[0]
                                                            : of->title;
    unsigned            number = 1;
    for (size_t i = 0; i < s->n; i++)
        number += bytes_starts(bytes_str(s->documents[i].title), title);
    const int n = snprintf(p->title, sizeof p->title, "%.*s", (int)title.n, (const char *)title.p);
    if (number > 1 && n < (int)sizeof p->title)
        (void)snprintf(p->title + n, sizeof p->title - (size_t)n, "（第 %u 份）", number);
}

static enum gz_err add_document_to_seal_list(void *ctx, const char *name, const struct paper *paper)
{
    struct suit_seal_checklist *s = ctx;
    if (s->n == SUIT_PAPERS_MAX) return GZ_MALFORMED;
    struct document_seal_status *p = &s->documents[s->n];
    *p = (struct document_seal_status){.unrendered_document = *paper};
    (void)snprintf(p->name, sizeof p->name, "%s", name);
    set_unique_document_title(s, p);
    s->n++;
    return hash_document_and_check_if_seal_needed(p);
}

static enum gz_err add_stored_scan_to_seal_status(void                                  *ctx,
                                                  const struct stamped_document_or_page *part)
{
    struct document_seal_status *p = ctx;
    if (part->page == 0) p->sealed_version = *part;
    else p->has_scanned_pages = true;
    return GZ_OK;
}

static enum gz_err load_stored_seal_state(struct db *db, struct suit_seal_checklist *s,
                                          struct document_seal_status *p)
{
    if (p->needs_seal)
        TRY(stamped_pages_list(db, s->suit->id, p->text_hash, add_stored_scan_to_seal_status, p));
    s->unsealed_n += document_lacks_required_seal(p);
    return GZ_OK;
}

enum gz_err suit_seal_checklist_init_empty(const struct litigation_context *l, const struct suit *s,
                                           struct suit_seal_checklist *out)
{
    struct bytes text;
    out->suit = s;
    out->loaded = loaded_suit_init(l->bank, l->db, s);
    TRY(loaded_suit_get_json_text(&out->loaded, &text));
    return suit_parse(text, &out->parsed);
}

enum gz_err suit_seal_checklist_read(const struct litigation_context *l, const struct suit *s,
                                     struct suit_seal_checklist *out)
{
    TRY(suit_seal_checklist_init_empty(l, s, out));
    TRY(suit_for_each_document_content(out->parsed, add_document_to_seal_list, out));
    for (size_t i = 0; i < out->n; i++) TRY(load_stored_seal_state(l->db, out, &out->documents[i]));
    return GZ_OK;
}

enum gz_err suit_seal_checklist_add_motion_document(const struct litigation_context      *l,
                                                    struct suit_seal_checklist           *s,
                                                    const struct motion_document_to_seal *paper)
{
    if (s->n == SUIT_PAPERS_MAX) return GZ_LIMIT;
    struct document_seal_status *p = &s->documents[s->n++];
    const char                  *title = paper->name + strspn(paper->name, "0123456789_");
    *p = (struct document_seal_status){.text_hash = paper->content_hash,
                                       .needs_seal = paper->needs_seal};
    (void)snprintf(p->name, sizeof p->name, "%s", paper->name);
    (void)snprintf(p->title, sizeof p->title, "%.*s", (int)strcspn(title, "."), title);
    return load_stored_seal_state(l->db, s, p);
}

enum gz_err document_render_for_sealing(struct fonts *fonts, const struct document_seal_status *p,
                                        struct buf *out)
{
    return p->pdf.n > 0 ? buf_add(out, buf_bytes(&p->pdf))
                        : court_document_render_pdf(fonts, &p->unrendered_document, out);
}

enum gz_err refuse_for_missing_seals(const struct suit_seal_checklist *s, struct buf *why)
{
    const char *between = "";
    for (const struct document_seal_status *p = s->documents; p < s->documents + s->n; p++) {
        if (!document_lacks_required_seal(p)) continue;
        TRY(buf_add_all(why, between, p->title));
        between = "、";
    }
    return refuse(why, GZ_CONFLICT, "尚未盖章：请打印盖章，通过“上传盖章件”上传后再提交");
}

const struct document_seal_status *suit_seal_checklist_find_document(
    const struct suit_seal_checklist *s, struct bytes name)
{
    for (const struct document_seal_status *p = s->documents; p < s->documents + s->n; p++)
        if (p->needs_seal &&
            (bytes_eq(name, bytes_str(p->name)) || bytes_eq(name, bytes_str(p->title))))
            return p;
    return NULL;
}

/* --- storing sealed documents ----------------------------------------------------------------- */

/* Returns a label that identifies this sealed document or page. The label is authenticated with the
 * ciphertext, so that one encrypted file cannot be swapped for another. */
static struct bytes encryption_aad_of_stamped_page(const struct suit                     *s,
                                                   const struct stamped_document_or_page *p,
                                                   char label[ABOUT_MAX])
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(p->text_hash.b), hex);
    (void)snprintf(label, ABOUT_MAX, "sealed paper %s %s %u", s->reference, hex, p->page);
    return bytes_str(label);
}

enum gz_err stamped_pages_encrypt(const struct litigation_context *l, const struct suit *s,
                                  struct bytes content, struct stamped_document_or_page *p)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    char                                   about[ABOUT_MAX];
    return loan_text_encrypt(l->bank, l->db, s->matter_id,
                             encryption_aad_of_stamped_page(s, p, about), content,
                             &p->encrypted_file);
}

enum gz_err stamped_pages_decrypt(const struct litigation_context *l, const struct suit *s,
                                  struct stamped_document_or_page *p, struct buf *content)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    char                                   about[ABOUT_MAX];
    enum gz_err                            e = stamped_pages_get(l->db, p);
    if (e == GZ_OK)
        e = loan_text_decrypt(l->bank, l->db, s->matter_id,
                              encryption_aad_of_stamped_page(s, p, about),
                              buf_bytes(&p->encrypted_file), content);
    stamped_pages_fini(p);
    return e;
}

enum gz_err sealed_documents_store(const struct litigation_context *l, const struct account *by,
                                   const struct suit *s, struct stamped_document_or_page *documents,
                                   size_t n)
{
    struct matter m;
    const int64_t now_ms = time_to_ms(clock_now());
    DB_BEGIN(l->db);
    for (size_t i = 0; i < n; i++) {
        documents[i].stamped_by = by->id;
        documents[i].stamped_ms = now_ms;
        TRY(stamped_pages_put(l->db, &documents[i]));
    }
    TRY(matter_get_id(l->db, s->matter_id, &m));
    const struct audit a = {.at_ms = now_ms,
                            .action =
                                bytes_str(documents[0].belongs_to_motion      ? "motion_sealed"
                                          : documents[0].state == SEAL_SIGNED ? "suit_sealed"
                                                                              : "paper_stamped"),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(by->name),
                            .detail = bytes_str(s->reference)};
    TRY(audit_add(l->db, &a));
    return db_commit(l->db);
}

enum gz_err suit_check_documents_may_be_sealed(const struct litigation_context *l,
                                               const struct account *by, const struct suit *s,
                                               struct buf *why)
{
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, s);
    DEFER(suit_gate_fini) struct suit_gate     gate = {0};
    if (s->state != SUIT_APPROVED)
        return refuse(why, GZ_CONFLICT, "批准后方可盖章：请先由另一人复核");
    return suit_pass_gate_or_drop(l, by, &loaded, SUIT_WAY_SEAL, &gate, why);
}

/* --- producing the PDF files that are sent to the court --------------------------------------- */

static enum gz_err render_unsealed_placeholder_pdf(struct fonts                      *fonts,
                                                   const struct document_seal_status *p,
                                                   struct buf                        *out)
{
    const struct court_document_row row = {
        .cells_n = 2,
        .cells = {bytes_str(p->title), BYTES_LIT("此页仅供立案预检。本文书盖章后再行提交。")}};
    return court_document_render_pdf(
        fonts, &(struct paper){.kind = PAPER_LETTER, .rows_n = 1, .rows = &row}, out);
}

enum gz_err suit_for_each_sealed_or_plain_pdf(const struct litigation_context *l,
                                              const struct suit *s, suit_paper_visitor visit,
                                              void *ctx)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    TRY(suit_seal_checklist_read(l, s, &seals));
    for (struct document_seal_status *p = seals.documents; p < seals.documents + seals.n; p++) {
        DEFER(buf_fini) struct buf pdf = {0};
        if (p->sealed_version.state != SEAL_NONE)
            TRY(stamped_pages_decrypt(l, s, &p->sealed_version, &pdf));
        else if (p->needs_seal && official_seals_are_required(l))
            TRY(render_unsealed_placeholder_pdf(l->fonts, p, &pdf));
        else TRY(court_document_render_pdf(l->fonts, &p->unrendered_document, &pdf));
        TRY(visit(ctx, p->name, buf_bytes(&pdf)));
    }
    return GZ_OK;
}
