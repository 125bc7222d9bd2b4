/* Packs the certificates of a loan's records into ZIP files for a court. Only records that the
 * court lacks are included, plus a tally. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "litigation/memory_pool.h"
#include "store/evidence/record.h"

struct loan_certificate_zip_packer {
    /* The caller sets `bank`, `db`, `tally` and `bytes_max`. */
    const struct bank *bank;
    struct db         *db;
    /* The record that marks the end of this delivery; loaded without its content. */
    struct record      tally;
    uint64_t           bytes_max; /* the size limit of one ZIP */

    size_t packed_n; /* how many ZIPs were packed */
    struct {
        struct record_range_to_deliver {
            int64_t  id;
            char     handle[ENTRY_MATTER_SIZE + 1];
            /* Sequence numbers of the records to pack: the first, the next, and the last of this
             * delivery. */
            uint64_t first_seq, next_seq, last_seq;
            uint64_t
                last_seq_at_court; /* the sequence number up to which the court has every record */
        }     *all;
        size_t n;
    } matters;
    struct memory_pool pool;
};
void certificate_zips_fini(
    struct loan_certificate_zip_packer *z); /* Frees the delivery's state. Use with DEFER. */

/* Starts sending a loan's records to the court. Until the court reports otherwise, it is assumed to
 * have the records up to the database id last_delivered_record_id. */
enum gz_err certificate_zips_begin(struct loan_certificate_zip_packer *z,
                                   int64_t                             last_delivered_record_id);
bool        certificate_zips_have_more(const struct loan_certificate_zip_packer *z);
/* Appends the next ZIP file to `zip` and reports how many certificates it holds. The output is
 * deterministic. A damaged record is left out, so that the court gets the others and sees the gap.
 * GZ_BUSY: a record is not cosigned by the courts yet. GZ_ERASED: the loan's data was destroyed. */
enum gz_err certificate_zips_pack_next(struct loan_certificate_zip_packer *z, struct buf *zip,
                                       size_t *certificate_count);

/* Moves on to the records that the court still lacks. `court_positions` comes from the court's
 * response to the last ZIP. It gives the last record number that the court holds in each of the
 * loan's series of records. */
void certificate_zips_skip_to_missing_records(struct loan_certificate_zip_packer *z,
                                              const json_t                       *court_positions);

/* Returns true if the court's last answer shows that it has every record of this delivery. */
bool certificate_zips_are_all_received(const struct loan_certificate_zip_packer *z);
