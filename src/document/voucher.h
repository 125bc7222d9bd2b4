/* Vouchers that people read (借据, 还款明细), made of the rows that a bank has fixed as evidence:
 * A4 pages as PDF/A-3b. They prove nothing by themselves: each row carries the evidence number and
 * fingerprint under which its certificate is found. */
#pragma once
#include "document/font.h"

struct writing; /* page_text.h */

enum voucher_form { VOUCHER_NOTE, VOUCHER_REPAYMENTS };
struct voucher_field {
    struct bytes name, label, text; /* UTF-8; masked already where the voucher is */
};
struct voucher_record {
    struct bytes          id, kind, kind_label, fingerprint;
    struct bytes          corrects, corrected_by;          /* evidence numbers; empty: none */
    struct bytes          corrected_name, corrected_label; /* of a correction: which field */
    struct bytes          source, event;                   /* who has sent it, under which number */
    bool                  is_unpublished;
    /* An import would add it (import_records.h). Its file n is then bit n - 1 of planned_files. */
    bool                  is_planned;
    uint8_t               planned_files;
    bool                  is_outranked; /* it counts as replaced by its twin (imported_twin.h) */
    /* How many of the next records neither correct nor are corrected, so that a search for
     * corrections can skip them. 0 is always valid; a copy of only some records must reset it. */
    uint32_t              uncorrected_after;
    uint64_t              seq, index; /* seq: in the loan */
    int64_t               matter_id;  /* of its entry, as the next: a loan may have several */
    uint64_t              entry_seq;
    int64_t               received_ms; /* by this bank; 0 where it was read from a certificate */
    uint64_t              note; /* records with the same number are of one loan note; 0: of none */
    const char           *uncounted; /* why a repayment is left out of the sums; NULL: it is not */
    size_t                fields_n;
    struct voucher_field *fields;
    /* The twin that it has outranked, which supplies the fields that it lacks; and the drawdown
     * whose note number it has instead of its own. Either may be NULL. */
    const struct voucher_record *twin, *renumbered_by;
};
/* Writes what the records alone do not tell, behind the last note's repayments. */
struct voucher_closing {
    enum gz_err (*write)(const void *ctx, struct writing *w);
    const void *ctx;
};
struct voucher {
    enum voucher_form            form;
    bool                         masked;
    bool                         may_lack_repayments; /* so it calculates no balance */
    bool                         is_for_suit;         /* an exhibit, of which the page says so */
    struct bytes                 organisation, origin, matter;
    uint64_t                     log_size;    /* published when it was made */
    uint64_t                     unpublished; /* records of the loan that are not in it */
    size_t                       records_n;
    const struct voucher_record *records; /* published ones, in the order of intake */
    struct voucher_closing       closing; /* optional */
};
/* Append the PDF: the same voucher gives the same bytes. One section for each note, beginning a
 * page. GZ_MISSING: there is no contract, or no drawdown. */
enum gz_err voucher_pdf(struct fonts *fonts, const struct voucher *v, struct buf *out);
