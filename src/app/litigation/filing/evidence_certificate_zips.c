#include "app/litigation/filing/evidence_certificate_zips.h"

#include <stdio.h>
#include <string.h>

#include "app/loan/record_certificate_for_court.h"
#include "base/wiped_buf.h"
#include "document/zip_writer.h"
#include "host/host.h"
#include "host/json_type_conversions.h"
#include "litigation/loan_chain.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/litigation/progress_of_sending_records_to_court.h"

/* The bytes reserved for one file's ZIP headers and for the end of the archive. */
enum { ZIP_FRAME_MAX = 512 };

void certificate_zips_fini(struct loan_certificate_zip_packer *z)
{
    pool_fini(&z->pool);
}

static enum gz_err add_records_court_lacks_to_delivery(struct loan_certificate_zip_packer *z,
                                                       int64_t matter_id,
                                                       int64_t last_delivered_record_id)
{
    struct matter                  stored;
    struct record_range_to_deliver m = {.id = matter_id};
    TRY(matter_get_id(z->db, matter_id, &stored));
    memcpy(m.handle, stored.handle, sizeof m.handle);
    TRY(loan_sequence_number_as_of_record_id(z->db, matter_id, last_delivered_record_id,
                                             &m.last_seq_at_court));
    TRY(loan_sequence_number_as_of_record_id(z->db, matter_id, z->tally.id - 1, &m.last_seq));
    m.first_seq = m.next_seq = m.last_seq_at_court + 1;
    POOL_APPEND(&z->pool, z->matters, &m);
    return pool_check_for_failed_allocation(&z->pool);
}

enum gz_err certificate_zips_begin(struct loan_certificate_zip_packer *z,
                                   int64_t                             last_delivered_record_id)
{
    enum gz_err e;
    for (int64_t id = 0; (e = joined_matter_next(z->db, z->tally.matter_id, &id)) == GZ_OK;)
        TRY(add_records_court_lacks_to_delivery(z, id, last_delivered_record_id));
    return e == GZ_MISSING ? GZ_OK : e;
}

bool certificate_zips_have_more(const struct loan_certificate_zip_packer *z)
{
    POOL_EACH(m, z->matters)
        if (m->next_seq <= m->last_seq) return true;
    return z->packed_n == 0;
}

struct packed_certificate {
    char       name[ENTRY_ID_SIZE + sizeof ".gzcert"];
    struct buf certificate;
};

static void packed_certificate_fini(struct packed_certificate *p)
{
    wiped_buf_fini(&p->certificate);
}

/* Makes the certificate of the loan's record number `seq`, for delivery to the court. GZ_CORRUPT:
 * the record is damaged or lost. */
static enum gz_err make_record_certificate(const struct loan_certificate_zip_packer *z,
                                           int64_t matter_id, uint64_t seq,
                                           struct packed_certificate *out)
{
    struct record r = {0};
    int64_t       id;
    enum gz_err   e = find_record_id_by_position_in_loan(z->db, matter_id, seq, &id);
    if (e == GZ_OK) e = record_get_head(z->db, id, &r);
    if (e == GZ_OK) e = record_certificate_for_court_append(z->bank, z->db, &r, &out->certificate);
    (void)snprintf(out->name, sizeof out->name, "%s.gzcert", r.uuid);
    return e == GZ_LIMIT || e == GZ_MISSING ? GZ_CORRUPT : e;
}

/* Adds one record's certificate to the ZIP. GZ_LIMIT: the ZIP is full. An empty ZIP always takes
 * the certificate, so that each ZIP makes progress. */
static enum gz_err pack_record_certificate(const struct loan_certificate_zip_packer *z,
                                           int64_t matter_id, uint64_t seq, struct zip_writer *w,
                                           struct buf *zip)
{
    DEFER(packed_certificate_fini) struct packed_certificate p = {0};
    TRY(make_record_certificate(z, matter_id, seq, &p));
    const uint64_t size = w->offset + w->directory.n + p.certificate.n + ZIP_FRAME_MAX;
    if (w->files_n == CHAIN_ZIP_FILES_MAX || (w->files_n > 0 && size > z->bytes_max))
        return GZ_LIMIT;
    TRY(zip_writer_begin_file(w, bytes_str(p.name), p.certificate.n, zip));
    return zip_writer_add_file_data(w, buf_bytes(&p.certificate), zip);
}

static enum gz_err add_certificates_of_record_range_to_zip(
    const struct loan_certificate_zip_packer *z, struct record_range_to_deliver *m,
    struct zip_writer *w, struct buf *zip)
{
    for (; m->next_seq <= m->last_seq; m->next_seq++) {
        const enum gz_err e = pack_record_certificate(z, m->id, m->next_seq, w, zip);
        if (e != GZ_CORRUPT) TRY(e);
        else
            log_line(LOG_WARNING, "filing", "a damaged record is not delivered matter=%s seq=%llu",
                     m->handle, (unsigned long long)m->next_seq);
    }
    return GZ_OK;
}

enum gz_err certificate_zips_pack_next(struct loan_certificate_zip_packer *z, struct buf *zip,
                                       size_t *certificate_count)
{
    DEFER(zip_writer_fini) struct zip_writer w = {.at.s = z->tally.received_ms / 1000};
    enum gz_err                              e = GZ_OK;
    if (z->packed_n++ == 0)
        TRY(pack_record_certificate(z, z->tally.matter_id, z->tally.seq, &w, zip));
    for (size_t i = 0; e == GZ_OK && i < z->matters.n; i++)
        e = add_certificates_of_record_range_to_zip(z, &z->matters.all[i], &w, zip);
    if (e != GZ_LIMIT) TRY(e);
    *certificate_count = w.files_n;
    return zip_writer_finish(&w, zip);
}

static uint64_t last_record_number_held_by_court(const json_t *court_positions,
                                                 const char   *record_series_id)
{
    JSON_EACH(one, court_positions) {
        const json_int_t seq = json_member_int(one, "seq");
        if (json_member_is(one, "matter", record_series_id) && seq > 0) return (uint64_t)seq;
    }
    return 0;
}

static bool is_record_damaged(const struct loan_certificate_zip_packer *z, int64_t matter_id,
                              uint64_t seq)
{
    DEFER(packed_certificate_fini) struct packed_certificate p = {0};
    return make_record_certificate(z, matter_id, seq, &p) == GZ_CORRUPT;
}

void certificate_zips_skip_to_missing_records(struct loan_certificate_zip_packer *z,
                                              const json_t                       *court_positions)
{
    for (struct record_range_to_deliver *m = z->matters.all; m < z->matters.all + z->matters.n;
         m++) {
        m->last_seq_at_court = last_record_number_held_by_court(court_positions, m->handle);
        /* Go back to earlier records that the court lacks, for example after it restored a backup.
         * Never go back to a record that is damaged or was already sent in this run, because that
         * would loop forever. */
        if (m->last_seq_at_court + 1 < m->first_seq &&
            !is_record_damaged(z, m->id, m->last_seq_at_court + 1))
            m->first_seq = m->next_seq = m->last_seq_at_court + 1;
        if (m->last_seq_at_court >= m->next_seq) m->next_seq = m->last_seq_at_court + 1;
    }
}

bool certificate_zips_are_all_received(const struct loan_certificate_zip_packer *z)
{
    POOL_EACH(m, z->matters)
        if (m->last_seq_at_court < m->last_seq) return false;
    return true;
}
