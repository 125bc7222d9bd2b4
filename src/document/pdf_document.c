#include "document/pdf_document.h"

#include <string.h>

static bool is_lack_of_memory(qpdf_data q, qpdf_error error)
{
    return strstr(qpdf_get_error_message_detail(q, error), "bad_alloc") != NULL;
}

/* If memory runs out inside an object or a stream, qpdf only warns, and goes on without it. */
enum gz_err pdf_document_take_error(qpdf_data q)
{
    enum gz_err e = GZ_OK;
    if (qpdf_has_error(q)) e = is_lack_of_memory(q, qpdf_get_error(q)) ? GZ_MEMORY : GZ_MALFORMED;
    while (qpdf_more_warnings(q))
        if (is_lack_of_memory(q, qpdf_next_warning(q))) e = GZ_MEMORY;
    return e;
}

enum gz_err pdf_document_open(struct bytes pdf, qpdf_data *out)
{
    qpdf_data q = *out = qpdf_init();
    qpdf_set_suppress_warnings(q, QPDF_TRUE);
    qpdf_silence_errors(q);
    if (pdf.n == 0) (void)qpdf_empty_pdf(q);
    else (void)qpdf_read_memory(q, "paper", (const char *)pdf.p, pdf.n, NULL);
    return pdf_document_take_error(q);
}

void pdf_document_close(qpdf_data *q)
{
    if (*q == NULL) return;
    if (qpdf_has_error(*q)) (void)qpdf_get_error(*q); /* qpdf would print it. */
    qpdf_cleanup(q);
}

enum gz_err pdf_document_count_pages(qpdf_data q, size_t *out)
{
    const int n = qpdf_get_num_pages(q);
    TRY(pdf_document_take_error(q));
    if (n <= 0) return GZ_MALFORMED;
    *out = (size_t)n;
    return GZ_OK;
}

qpdf_oh pdf_document_new_stream(qpdf_data q, struct bytes content)
{
    const qpdf_oh stream = qpdf_oh_new_stream(q), none = qpdf_oh_new_null(q);
    qpdf_oh_replace_stream_data(q, stream, content.p, content.n, none, none);
    return stream;
}

static qpdf_oh get_or_create_dictionary(qpdf_data q, qpdf_oh parent, const char *key)
{
    if (!qpdf_oh_is_dictionary(q, qpdf_oh_get_key(q, parent, key)))
        qpdf_oh_replace_key(q, parent, key, qpdf_oh_new_dictionary(q));
    return qpdf_oh_get_key(q, parent, key);
}

void pdf_document_name_xobject(qpdf_data q, qpdf_oh page, const char *name, qpdf_oh xobject)
{
    const qpdf_oh resources = get_or_create_dictionary(q, page, "/Resources");
    qpdf_oh_replace_key(q, get_or_create_dictionary(q, resources, "/XObject"), name, xobject);
}

void pdf_document_draw_over(qpdf_data q, qpdf_oh page, struct bytes operators)
{
    const qpdf_oh own = qpdf_oh_get_key(q, page, "/Contents"), all = qpdf_oh_new_array(q);
    qpdf_oh_append_item(q, all, pdf_document_new_stream(q, BYTES_LIT("q\n")));
    if (qpdf_oh_is_stream(q, own)) qpdf_oh_append_item(q, all, own);
    for (int i = 0; qpdf_oh_is_array(q, own) && i < qpdf_oh_get_array_n_items(q, own); i++)
        qpdf_oh_append_item(q, all, qpdf_oh_get_array_item(q, own, i));
    qpdf_oh_append_item(q, all, pdf_document_new_stream(q, BYTES_LIT("\nQ\n")));
    qpdf_oh_append_item(q, all, pdf_document_new_stream(q, operators));
    qpdf_oh_replace_key(q, page, "/Contents", all);
}

enum gz_err pdf_document_begin_writing(qpdf_data q)
{
    TRY(pdf_document_take_error(q));
    return (qpdf_init_write_memory(q) & QPDF_ERRORS) != 0 ? GZ_MEMORY : GZ_OK;
}

enum gz_err pdf_document_write(qpdf_data q, struct buf *out)
{
    (void)qpdf_write(q);
    TRY(pdf_document_take_error(q));
    return buf_add(out, (struct bytes){qpdf_get_buffer(q), qpdf_get_buffer_length(q)});
}
