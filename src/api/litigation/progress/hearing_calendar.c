#include "api/litigation/progress/hearing_calendar.h"

#include "base/beijing.h"
#include "base/text.h"

enum { LINE_BYTES_MAX = 75 };

/* Writes an iCalendar text property, escaping it and folding long lines at character boundaries. */
static enum gz_err add_ical_text_property(const char *name, struct bytes text, struct buf *out)
{
    size_t line_begin = out->n;
    TRY(buf_add_all(out, name, ":"));
    for (size_t at = 0; at < text.n;) {
        const size_t   begin = at;
        const uint32_t rune = text_next_rune(text, &at);
        const bool     is_escaped = rune == '\\' || rune == ';' || rune == ',' || rune == '\n';
        if (rune < ' ' && rune != '\n') continue;
        if (out->n - line_begin + is_escaped + (at - begin) > LINE_BYTES_MAX) {
            TRY(buf_add_str(out, "\r\n "));
            line_begin = out->n - 1;
        }
        if (is_escaped) TRY(buf_add_byte(out, '\\'));
        TRY(buf_add(out, rune == '\n' ? BYTES_LIT("n") : bytes_slice(text, begin, at)));
    }
    return buf_add_str(out, "\r\n");
}

/* Writes an iCalendar property from two {label, value} pairs. A pair with an empty value is left
 * out. */
static enum gz_err add_ical_labelled_property(const char *name, const char *const parts[2][2],
                                              struct buf *out)
{
    DEFER(buf_fini) struct buf text = {0};
    for (size_t i = 0; i < 2; i++)
        if (parts[i][1][0] != 0) TRY(buf_add_all(&text, parts[i][0], parts[i][1]));
    return text.n == 0 ? GZ_OK : add_ical_text_property(name, buf_bytes(&text), out);
}

static enum gz_err add_ical_time_property(const char *name, struct time t, struct buf *out)
{
    char        text[TIME_TEXT_SIZE];
    const char *s = time_encode(t, 0, text);
    return buf_addf(out, "%s:%.4s%.2s%.5s%.2s%.2sZ\r\n", name, s, s + 5, s + 8, s + 14, s + 17);
}

static enum gz_err add_ical_event_times(const struct hearing_slot *slot, struct buf *out)
{
    if (slot->start_minute == HEARING_NO_HOUR)
        return buf_addf(out, "DTSTART;VALUE=DATE:%04d%02d%02d\r\n", slot->on.year, slot->on.month,
                        slot->on.day);
    TRY(add_ical_time_property(
        "DTSTART", time_add_s(beijing_midnight(slot->on), 60L * slot->start_minute), out));
    return buf_addf(out, "DURATION:PT%dM\r\n", HEARING_MINUTES);
}

static enum gz_err add_ical_hearing_event(const struct hearing *h, struct time now, struct buf *out)
{
    char              day[DATE_TEXT_SIZE];
    const char *const uid[2][2] = {{"hearing-", h->loan}, {"-", h->suit}};
    const char *const summary[2][2] = {{"开庭 ", date_encode(h->slot.on, day)},
                                       {" ", h->case_number}};
    const char *const place[2][2] = {{"", h->court}, {"", h->room}};
    const char *const more[2][2] = {{"诉讼编号 ", h->suit}, {"\n审判员 ", h->judge}};
    TRY(buf_add_str(out, "BEGIN:VEVENT\r\n"));
    TRY(add_ical_labelled_property("UID", uid, out));
    TRY(add_ical_time_property("DTSTAMP", now, out));
    /* Calendar apps replace an event only if the new SEQUENCE is greater, so the current minute is
     * used. */
    TRY(buf_addf(out, "SEQUENCE:%lld\r\n", (long long)(now.s / 60)));
    TRY(add_ical_event_times(&h->slot, out));
    TRY(add_ical_labelled_property("SUMMARY", summary, out));
    TRY(add_ical_labelled_property("LOCATION", place, out));
    TRY(add_ical_labelled_property("DESCRIPTION", more, out));
    return buf_add_str(out, "BEGIN:VALARM\r\nACTION:DISPLAY\r\nDESCRIPTION:明天开庭\r\n"
                            "TRIGGER:-P1D\r\nEND:VALARM\r\nEND:VEVENT\r\n");
}

enum gz_err hearing_calendar_write(const struct hearing_list *l, const struct account *attendee,
                                   struct time now, struct buf *out)
{
    const struct hearing *all;
    const size_t          n = hearing_list_items(l, &all);
    TRY(buf_add_str(out, "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Guzheng//Hearings//ZH\r\n"));
    for (size_t i = 0; i < n; i++)
        if (all[i].is_in_viewer_scope &&
            (attendee == NULL || all[i].attendee.account == attendee->id))
            TRY(add_ical_hearing_event(&all[i], now, out));
    return buf_add_str(out, "END:VCALENDAR\r\n");
}
