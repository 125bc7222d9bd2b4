/* The identity documents that a bank accepts, and the format of each one's number. No I/O. */
#pragma once
#include "base/check_digit.h"

enum identity_document {
    DOCUMENT_RESIDENT_CARD,
    DOCUMENT_INTERIM_CARD, /* temporary identity card, with the same number as the resident card */
    /* Residence permit for mainland residents from Hong Kong, Macao and Taiwan. */
    DOCUMENT_RESIDENCE_PERMIT,
    DOCUMENT_PERMANENT_RESIDENT, /* permanent residence card for foreigners */
    DOCUMENT_HONG_KONG_PERMIT,   /* travel permit for people of Hong Kong and Macao */
    DOCUMENT_TAIWAN_PERMIT,      /* travel permit for people of Taiwan */
    DOCUMENT_PASSPORT,
    /* The number of document types. As a value, it means no document or an unknown type. */
    DOCUMENTS
};
/* Returns the name that evidence records use for the document, such as "居民身份证". */
const char            *identity_document_name(enum identity_document d);
enum identity_document identity_document_named(struct bytes name);
/* Returns a Chinese sentence that describes the number's format, for validation errors. */
const char            *identity_document_form(enum identity_document d);
/* Validates the number for this document type. If `d` is DOCUMENTS (unknown), any type is
 * accepted. */
enum check_digit       identity_document_check(enum identity_document d, struct bytes number,
                                               struct date today);
/* Returns the first document type whose format the number has, or DOCUMENTS. Numbers of 18 digits
 * are unambiguous, but a passport number can look like a travel permit's. */
enum identity_document identity_document_of(struct bytes number, struct date today);
