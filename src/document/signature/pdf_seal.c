#include "document/signature/pdf_seal.h"

#include <stdlib.h>

#include "base/text.h"
#include "document/signature/pdf_changes_after_signing.h"
#include "document/signature/pdf_page_list.h"
#include "document/signature/pdf_signature.h"

/* The annotation flags Invisible, Hidden and NoView (ISO 32000-1, table 165). */
enum { FLAGS_UNSEEN = 1 | 2 | 32 };

static const char other_paper[] = "返回的文件与送签的文书不一致";

static enum gz_err refuse_seal(const char **why, const char *sentence)
{
    *why = sentence;
    return GZ_MISMATCH;
}

static bool is_chinese_character(uint32_t rune)
{
    return (rune >= 0x3400 && rune <= 0x9fff) || rune >= 0x20000;
}

/* Returns true if the certificate name `signer` contains `owner`. Certificate authorities add
 * digits and symbols around a name, which is allowed. An adjacent Chinese character means another
 * body, such as a sub-branch or the trade union. */
static bool signer_name_matches_owner(struct bytes signer, struct bytes owner)
{
    if (owner.n == 0 || !text_is_utf8(signer)) return false;
    uint32_t before = 0;
    for (size_t at = 0; at < signer.n; before = text_next_rune(signer, &at)) {
        if (is_chinese_character(before) || !bytes_starts(bytes_slice(signer, at, signer.n), owner))
            continue;
        size_t end = at + owner.n;
        if (end == signer.n || !is_chinese_character(text_next_rune(signer, &end))) return true;
    }
    return false;
}

/* Returns true if the bytes after the signature are blank or form a PDF incremental update. Signing
 * services append certificates and revocation data that way (PAdES B-LT). The update's content is
 * checked separately. */
static bool is_blank_or_incremental_update(struct bytes trailing_bytes)
{
    while (trailing_bytes.n > 0 && trailing_bytes.p[trailing_bytes.n - 1] <= ' ')
        trailing_bytes.n--;
    return trailing_bytes.n == 0 ||
           (pdf_changes_possible(trailing_bytes) && bytes_ends(trailing_bytes, BYTES_LIT("%%EOF")));
}

static enum gz_err check_seal_signature_and_owner(const struct pdf_seal_question *q,
                                                  const char                    **why)
{
    struct pdf_signatures found;
    TRY(pdf_signatures_check(q->answer, q->roots, q->now, &found));
    if (found.state == PDF_SIGNATURE_NONE) return refuse_seal(why, "返回的文件中无电子签名");
    if (found.state == PDF_SIGNATURE_UNTRUSTED)
        return refuse_seal(why, "签名证书不是本行信任的机构签发的，或已过期");
    if (found.state == PDF_SIGNATURE_UNSUPPORTED && found.shown.state == CMS_UNSUPPORTED &&
        found.shown.why != NULL)
        return refuse_seal(why, found.shown.why);
    if (found.state != PDF_SIGNATURE_VALID || found.n != 1)
        return refuse_seal(why, "电子签名核验不通过");
    if (!is_blank_or_incremental_update(
            bytes_slice(q->answer, q->answer.n - found.behind, q->answer.n)))
        return refuse_seal(why, "电子签名之后附加了无法识别的内容");
    if (!signer_name_matches_owner(bytes_str(found.shown.signer), q->owner))
        return refuse_seal(why, "签名证书不属于原告");
    return GZ_OK;
}

/* Checks that nothing visible changed since the bank sent the PDF to the signing service. A valid
 * signature does not prove this, because it also covers any changes made before signing. */
static enum gz_err check_unchanged_since_sent_to_signer(struct pdf_file *f, size_t sent_size)
{
    DEFER(pdf_signature_list_fini) struct pdf_signature_list all = {0};
    const struct pdf_signature_place as_sent = {.gap = sent_size - 1, .end = sent_size};
    struct pdf_changes               changes;
    TRY(pdf_signature_list_read(f, &all));
    TRY(pdf_changes_since_revision(f, &all, &as_sent, &changes));
    return pdf_changes_highest_severity(&changes) == PDF_LEVEL_NONE ? GZ_OK : GZ_MISMATCH;
}

/* Increments *seals if the annotation covers any area of the page. Returns GZ_MISMATCH if such an
 * annotation has the wrong size for a seal, is flagged as hidden, or has no appearance. */
static enum gz_err count_annotation_if_seal(struct pdf_revision *r, struct bytes annotation,
                                            unsigned *seals)
{
    struct pdf_object rectangle, appearance, flags;
    struct pdf_value  corner;
    int64_t           at[4];
    uint32_t          set = 0;
    size_t            next = 0;
    TRY(pdf_revision_dict_get(r, annotation, "Rect", &rectangle));
    for (size_t i = 0; i < COUNT_OF(at); i++) {
        TRY(pdf_parse_next_value(rectangle.value.text, &next, &corner));
        if (!pdf_number_in_thousandths(&corner, &at[i])) return GZ_MALFORMED;
    }
    const int64_t width = llabs(at[2] / 1000 - at[0] / 1000);
    const int64_t height = llabs(at[3] / 1000 - at[1] / 1000);
    if (width > PDF_SEAL_SIDE_MAX || height > PDF_SEAL_SIDE_MAX) return GZ_MISMATCH;
    /* A field without area is invisible, like that of a timestamp, and is not a seal. */
    if (width == 0 || height == 0) return GZ_OK;
    TRY(pdf_revision_dict_get(r, annotation, "AP", &appearance));
    TRY(pdf_revision_dict_get(r, annotation, "F", &flags));
    (void)pdf_value_to_u32(&flags.value, &set);
    ++*seals;
    return width >= PDF_SEAL_SIDE_MIN && height >= PDF_SEAL_SIDE_MIN &&
                   appearance.value.type == PDF_DICTIONARY && (set & FLAGS_UNSEEN) == 0
               ? GZ_OK
               : GZ_MISMATCH;
}

static enum gz_err count_page_seals(struct pdf_revision *r, uint32_t number, unsigned *seals)
{
    struct pdf_object page, list, one;
    struct pdf_value  item;
    enum gz_err       e;
    TRY(pdf_revision_read_object(r, number, &page));
    TRY(pdf_revision_dict_get(r, page.value.text, "Annots", &list));
    for (size_t at = 0; (e = pdf_parse_next_value(list.value.text, &at, &item)) == GZ_OK;) {
        TRY(pdf_revision_resolve_reference(r, &item, &one));
        TRY(count_annotation_if_seal(r, one.value.text, seals));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err check_has_exactly_one_seal(struct pdf_file *f)
{
    DEFER(pdf_revision_close) struct pdf_revision  r = {0};
    DEFER(pdf_page_list_fini) struct pdf_page_list pages = {0};
    struct pdf_object                              root;
    unsigned                                       seals = 0;
    TRY(pdf_revision_open(f, f->bytes.n, &r));
    TRY(pdf_revision_dict_get(&r, r.trailer, "Root", &root));
    TRY(pdf_page_list_read(&r, root.value.text, &pages));
    for (uint32_t i = 0; i < pages.n; i++)
        TRY(count_page_seals(&r, pages.list[i].object_number, &seals));
    return seals == 1 ? GZ_OK : GZ_MISMATCH;
}

enum gz_err pdf_seal_check(const struct pdf_seal_question *q, const char **why)
{
    DEFER(pdf_file_fini) struct pdf_file f = {.bytes = q->answer};
    assert(q->paper.n > 0);
    if (!bytes_starts(q->answer, q->paper)) return refuse_seal(why, other_paper);
    TRY(check_seal_signature_and_owner(q, why));
    enum gz_err e = check_unchanged_since_sent_to_signer(&f, q->paper.n);
    if (e != GZ_OK) return e == GZ_MEMORY ? e : refuse_seal(why, other_paper);
    e = check_has_exactly_one_seal(&f);
    if (e == GZ_OK || e == GZ_MEMORY) return e;
    return refuse_seal(why, "页面上未见印章，或印章过大会遮挡正文");
}
