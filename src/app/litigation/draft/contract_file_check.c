#include "app/litigation/draft/contract_file_check.h"

#include <string.h>

#include "app/loan/verify_evidence.h"
#include "base/content_type.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "litigation/contract_text.h"
#include "litigation/import_source.h"
#include "litigation/suit_claim_amounts.h"

/* A suit's list of signers has only their names, so the operator is found among the defendants. */
static const struct suit_person *find_shop_operator(const struct suit_facts *suit,
                                                    struct bytes             name)
{
    const struct suit_party *all = suit->defendants.first;
    for (size_t i = 0; i < suit->defendants.n; i++)
        if (bytes_eq(all[i].name, name) && all[i].shop_operator != NULL)
            return all[i].shop_operator;
    return NULL;
}

/* Whoever is sued in a borrower's place did not sign. A shop may have signed under its operator's
 * name. */
static bool names_signer(const struct suit_facts *suit, struct bytes text,
                         const struct suit_party *borrower, struct bytes *name)
{
    const struct suit_person *shop_operator = find_shop_operator(suit, borrower->name);
    *name = borrower->stands_for != NULL ? borrower->stands_for->name : borrower->name;
    return contract_text_mentions(text, *name) ||
           (shop_operator != NULL && contract_text_mentions(text, shop_operator->name));
}

static enum gz_err list_missing(const char *label, struct bytes value, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf item = {0};
    TRY(buf_addf(&item, "%s“%.*s”", label, (int)value.n, (const char *)value.p));
    if (out->n > 0 && memmem(out->p, out->n, item.p, item.n) != NULL) return GZ_OK;
    TRY(buf_add_str(out, out->n > 0 ? "、" : ""));
    return buf_add(out, buf_bytes(&item));
}

static bool is_supplementary_agreement(const struct suit_evidence_item *item)
{
    return bytes_eq(item->subject, BYTES_LIT(EVIDENCE_ABOUT_SUPPLEMENT));
}

/* Sets *missing to what the text lacks, as a list in words. */
static enum gz_err find_missing(const struct suit_facts         *suit,
                                const struct suit_evidence_item *item, struct bytes text,
                                struct buf *missing)
{
    const struct suit_party *parties = suit->derived->signed_borrowers.first;
    missing->n = 0;
    if (!contract_text_is_readable(text)) return GZ_OK;
    if (!contract_text_mentions(text, suit->contract->no))
        TRY(list_missing("合同编号", suit->contract->no, missing));
    for (size_t i = 0; !is_supplementary_agreement(item) && i < suit->derived->signed_borrowers.n;
         i++) {
        struct bytes name;
        if (!names_signer(suit, text, &parties[i], &name))
            TRY(list_missing("借款人", name, missing));
    }
    return GZ_OK;
}

/* A name that wraps in a table's cell is whole only in the order of drawing, and one that is filled
 * into a form only in the order of the lines. The lines also leave out a diagonal watermark. */
static enum gz_err search_pdf(const struct suit_facts *suit, const struct suit_evidence_item *item,
                              struct bytes pdf, struct buf *missing)
{
    DEFER(wiped_buf_fini) struct buf text = {0}, drawn = {0};
    TRY(pdf_tool_extract_plain_text(pdf, &text));
    TRY(find_missing(suit, item, buf_bytes(&text), missing));
    if (missing->n == 0) return GZ_OK;
    TRY(pdf_tool_extract_drawn_text(pdf, &drawn));
    if (text_is_utf8(buf_bytes(&drawn))) TRY(buf_add(&text, buf_bytes(&drawn)));
    return find_missing(suit, item, buf_bytes(&text), missing);
}

static enum gz_err check_one_file(const struct litigation_context *l, const struct suit_facts *suit,
                                  const struct suit_evidence_item *item,
                                  struct screening_results        *findings)
{
    DEFER(wiped_buf_fini) struct buf file = {0}, missing = {0};
    const bool                       is_bound = item->exhibit != NULL && !item->is_smaller_copy;
    enum gz_err                      e =
        evidence_read_file(l->bank, l->db, is_bound ? bytes_str(item->exhibit->id) : item->id,
                           item->file_number, &file);
    if (e == GZ_MEMORY) return e;
    /* Verifying the evidence reports an original that cannot be read. */
    if (e != GZ_OK || !content_is_pdf(buf_bytes(&file))) return GZ_OK;
    e = search_pdf(suit, item, buf_bytes(&file), &missing);
    const struct bytes fill[] = {is_supplementary_agreement(item) ? item->subject
                                                                  : BYTES_LIT("借款合同"),
                                 buf_bytes(&missing)};
    if (e == GZ_MALFORMED) return GZ_OK; /* a locked file has no readable text, like a scan */
    if (e != GZ_OK) return screening_results_add(findings, SCREENING_DRAFT_CONTRACT_UNREAD, fill);
    return missing.n == 0 ? GZ_OK
                          : screening_results_add(findings, SCREENING_DRAFT_CONTRACT_TEXT, fill);
}

/* A contract's later pages need not name it. */
static bool continues_scanned_contract(const struct suit_evidence_list *evidence,
                                       const struct suit_evidence_item *item)
{
    return item > evidence->list && strcmp(item[-1].kind, item->kind) == 0 &&
           bytes_eq(item->source_system, BYTES_LIT(IMPORT_SOURCE_SYSTEM));
}

enum gz_err contract_file_check(const struct litigation_context *l, const struct suit_facts *suit,
                                const struct suit_evidence_list *evidence,
                                struct screening_results        *findings)
{
    for (const struct suit_evidence_item *item = evidence->list;
         item < evidence->list + evidence->n; item++)
        if (strcmp(item->kind, "contract") == 0 && item->annex_kind == NULL &&
            !continues_scanned_contract(evidence, item))
            TRY(check_one_file(l, suit, item, findings));
    return GZ_OK;
}
