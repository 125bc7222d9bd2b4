#include "api/court/judgment_drafts_zip.h"

#include "api/content_disposition.h"
#include "app/audit_note.h"
#include "app/court/desk/judgment_draft.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/docx_writer.h"
#include "document/package_write.h"

struct judgment_draft_bundle {
    struct buf names[SITTING_CASES_MAX], drafts[SITTING_CASES_MAX];
    size_t     n;
    struct buf omitted;    /* Text with one line for each case that has no draft judgment. */
    struct buf unfinished; /* The same for the drafts that were asked for as final texts. */
    const struct judgment_signing *signing;
};

static void judgment_draft_bundle_fini(struct judgment_draft_bundle *b)
{
    for (size_t i = 0; i < SITTING_CASES_MAX; i++) {
        wiped_buf_fini(&b->names[i]);
        wiped_buf_fini(&b->drafts[i]);
    }
    wiped_buf_fini(&b->omitted);
    wiped_buf_fini(&b->unfinished);
}

static const char *case_number_or_reference(const struct decoded_suit *c)
{
    return c->status.case_number[0] != 0 ? c->status.case_number : c->suit->reference;
}

/* Builds the file name of a draft judgment in the ZIP. The running `number` keeps the cases in the
 * order of the request, and makes each name unique. */
static enum gz_err build_judgment_draft_file_name(const struct case_with_defendants *c,
                                                  size_t number, const char *kind, struct buf *name)
{
    DEFER(wiped_buf_fini) struct buf title = {0};
    TRY(buf_addf(&title, "%02zu_%s_%s", number, case_number_or_reference(&c->decoded), kind));
    if (c->defendants_n > 0) TRY(buf_add_all(&title, "_", c->defendants[0].name));
    TRY(buf_add_str(&title, ".docx"));
    TRY(download_make_safe_file_name(buf_bytes(&title), DOCX_MEDIA_TYPE, name));
    return buf_add_byte(name, 0);
}

static enum gz_err add_judgment_draft_to_bundle(const struct court_staff_context *d,
                                                const struct filing_row          *suit,
                                                struct judgment_draft_bundle     *b)
{
    DEFER(dispute_fini) struct case_dispute                c = {0};
    DEFER(proposed_judgment_fini) struct proposed_judgment j = {0};
    DEFER(wiped_buf_fini) struct buf                       why = {0};
    audit_note_add_accessed_filing(suit->reference, suit->id);
    TRY(dispute_load(&c, d, suit->id));
    TRY(proposed_judgment_calculate(&c, &j));
    b->drafts[b->n].n = 0;
    bool              is_final = false;
    const enum gz_err e =
        judgment_draft_write_signed(&j, b->signing, &b->drafts[b->n], &is_final, &why);
    if (e == GZ_OK) {
        b->n++;
        if (b->signing != NULL && !is_final)
            TRY(buf_add_all(&b->unfinished, case_number_or_reference(&c.court_case.decoded),
                            "：有【请补充】之处或待处理事项，仍为草稿\r\n"));
        return build_judgment_draft_file_name(
            &c.court_case, b->n, is_final ? "判决书" : "判决书草稿", &b->names[b->n - 1]);
    }
    if (e != GZ_DENIED && e != GZ_CONFLICT && e != GZ_LIMIT) return e;
    audit_note_mark_last_object_refused(err_name(e));
    TRY(buf_add_all(&b->omitted, case_number_or_reference(&c.court_case.decoded), "："));
    TRY(buf_add(&b->omitted, buf_bytes(&why)));
    return buf_add_str(&b->omitted, "\r\n");
}

enum gz_err judgment_drafts_write_zip(const struct court_staff_context  *d,
                                      const struct cases_heard_together *s,
                                      const struct judgment_signing *signing, struct buf *out,
                                      struct buf *why)
{
    DEFER(judgment_draft_bundle_fini) struct judgment_draft_bundle b = {.signing = signing};
    struct package_original                                        files[SITTING_CASES_MAX + 2];
    /* The UTF-8 byte order mark lets Windows Notepad recognise the encoding. */
    const struct bytes                                             mark = BYTES_LIT("\xef\xbb\xbf");
    size_t                                                         n = 0;
    audit_note_set_reason(BYTES_LIT(JUDGMENT_DRAFT_AUDITED));
    TRY(buf_add(&b.omitted, mark));
    TRY(buf_add(&b.unfinished, mark));
    for (size_t i = 0; i < s->n; i++) TRY(add_judgment_draft_to_bundle(d, &s->suits[i], &b));
    if (b.n == 0)
        return refusal_code_unless_append_failed(
            buf_add(why, bytes_slice(buf_bytes(&b.omitted), mark.n, b.omitted.n)), GZ_CONFLICT);
    if (b.n < s->n)
        files[n++] =
            (struct package_original){"00_未生成草稿的案件.txt", NULL, buf_bytes(&b.omitted)};
    if (b.unfinished.n > mark.n)
        files[n++] =
            (struct package_original){"00_未能定稿的案件.txt", NULL, buf_bytes(&b.unfinished)};
    for (size_t i = 0; i < b.n; i++)
        files[n++] =
            (struct package_original){(const char *)b.names[i].p, NULL, buf_bytes(&b.drafts[i])};
    return package_bundle(files, n, out);
}
