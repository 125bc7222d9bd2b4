#include "app/court/filing/case_pdf_writer.h"

#include "base/beijing.h"
#include "base/chinese_date.h"

void case_pdf_writer_fini(struct case_pdf_writer *s)
{
    sheet_free(&s->writer.sheet);
    fonts_close(&s->writer.fonts);
    decoded_suit_fini(&s->parent_suit);
    filing_row_fini(&s->parent_row);
}

enum gz_err case_pdf_begin(struct case_pdf_writer *s, const struct decoded_suit *subject,
                           const char *title)
{
    DEFER(buf_fini) struct buf foot = {0};
    *s = (struct case_pdf_writer){.desk = subject->desk, .title = title, .suit = subject};
    if (subject->suit->parent_filing_id != 0) {
        TRY(filing_row_get_by_id(s->desk->db, subject->suit->parent_filing_id, &s->parent_row));
        TRY(decoded_suit_init(&s->parent_suit, s->desk, &s->parent_row));
        s->suit = &s->parent_suit;
    }
    TRY(fonts_open(NULL, &s->writer.fonts, NULL));
    TRY(buf_add_all(&foot, title, " "));
    TRY(fonts_add_text(s->writer.fonts, bytes_str(s->suit->status.case_number), &foot));
    return sheet_new(s->writer.fonts, buf_bytes(&foot), &s->writer.sheet);
}

enum gz_err case_pdf_write_header(struct case_pdf_writer *s, struct bytes court_code,
                                  const struct hash *fingerprint)
{
    const struct court       *c = s->desk->court;
    const struct bytes        number = bytes_str(s->suit->status.case_number);
    struct filing_rules_court court;

    const bool is_named = filing_rules_find_court(
        court_rules_in_force_on(c->rules, date_in_beijing(s->desk->now)), court_code, &court);
    const struct paper_head head = {.title = s->title,
                                    .subtitle = is_named ? court.name : court_code,
                                    .label = "案号",
                                    .value = number.n > 0 ? number : BYTES_LIT("尚无案号"),
                                    .directory = c->directory,
                                    .fingerprint = fingerprint};
    return write_paper_head(&s->writer, &head);
}

static enum gz_err write_party_names(struct case_pdf_writer *s, const char *label,
                                     enum case_party_role role)
{
    DEFER(buf_fini) struct buf names = {0};
    POOL_EACH(party, s->suit->filing.parties)
        if (party->role == role && !party->is_dropped)
            TRY(buf_add_all(&names, names.n > 0 ? "、" : "", party->name));
    return write_labelled_text_row(&s->writer, label, buf_bytes(&names));
}

enum gz_err case_pdf_write_parties(struct case_pdf_writer *s)
{
    TRY(write_party_names(s, "原告", CASE_PLAINTIFF));
    return write_party_names(s, "被告", CASE_DEFENDANT);
}

enum gz_err case_pdf_finish(struct case_pdf_writer *s, const struct pdf_attachment *attachment,
                            struct buf *out)
{
    DEFER(buf_fini) struct buf drawn = {0};
    TRY(sheet_draw(s->writer.sheet, &drawn));
    return pdf_archive(buf_bytes(&drawn), bytes_str(s->title), attachment, out);
}

enum gz_err append_beijing_date_and_time(struct time t, struct buf *out)
{
    char text[TIME_TEXT_SIZE];
    TRY(date_append_in_chinese(date_in_beijing(t), out));
    return buf_addf(out, " %.5s", time_encode(t, BEIJING_MINUTES, text) + DATE_TEXT_SIZE);
}
