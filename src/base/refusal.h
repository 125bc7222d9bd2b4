/* Helpers that refuse a request with an error code and a message for the user. Each appends the
 * message to `why` and returns the code, or GZ_MEMORY if the message did not fit.
 * Never include this file from a header, because some .c files define their own function
 * `refuse`. */
#pragma once
#include "base/buf.h"

static inline enum gz_err refusal_code_unless_append_failed(enum gz_err append_result,
                                                            enum gz_err refusal_code)
{
    return append_result == GZ_OK ? refusal_code : append_result;
}

static inline enum gz_err refuse(struct buf *why, enum gz_err code, const char *sentence)
{
    return refusal_code_unless_append_failed(buf_add_str(why, sentence), code);
}

/* `refusef` and `refuse_all` are macros, so that compilers and analysers see that the result is
 * never GZ_OK. `refusef` takes a printf format, and `refuse_all` takes texts that it joins. */
/* NOLINTBEGIN(readability-identifier-naming) */
#define refusef(why, code, ...)                                                                    \
    refusal_code_unless_append_failed(buf_addf((why), __VA_ARGS__), (code))
#define refuse_all(why, code, ...)                                                                 \
    refusal_code_unless_append_failed(buf_add_all((why), __VA_ARGS__), (code))
/* NOLINTEND(readability-identifier-naming) */
