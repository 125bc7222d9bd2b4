#include "document/recognition/recognition.h"

static const char *const identifiers[] = {
#define RECOGNITION_WORD(name, word, label) word,
    RECOGNITION_KINDS(RECOGNITION_WORD)
#undef RECOGNITION_WORD
};
static const char *const labels[] = {
#define RECOGNITION_LABEL(name, word, label) label,
    RECOGNITION_KINDS(RECOGNITION_LABEL)
#undef RECOGNITION_LABEL
};

const char *ocr_document_type_identifier(enum ocr_document_type kind)
{
    assert(kind < RECOGNITION_KINDS_N);
    return identifiers[kind];
}

const char *ocr_document_type_chinese_name(enum ocr_document_type kind)
{
    assert(kind < RECOGNITION_KINDS_N);
    return labels[kind];
}

enum ocr_document_type ocr_document_type_from_name(struct bytes name)
{
    for (enum ocr_document_type k = 0; k < RECOGNITION_KINDS_N; k++) {
        if (bytes_eq(name, bytes_str(identifiers[k])) || bytes_eq(name, bytes_str(labels[k])))
            return k;
    }
    return RECOGNITION_KINDS_N;
}
