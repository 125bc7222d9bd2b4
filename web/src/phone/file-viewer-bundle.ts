/** The code that OpenFileButton.vue loads on its first tap, bundled into one request. */
export { fetchFileMetadata, isPhotoOrPdf, startDownload } from './file-download'
export { default as FileViewer } from './FileViewer.vue'
export { default as DownloadHint } from './DownloadHint.vue'
