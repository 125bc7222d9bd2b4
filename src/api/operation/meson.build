api_sources += files(
)
